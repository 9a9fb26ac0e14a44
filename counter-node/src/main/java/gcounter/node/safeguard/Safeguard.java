package gcounter.node.safeguard;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method or a variable that a promise depends on. Tests find it by its mark, compile a node with another body
 * or value there, and show how that node breaks the promise. Move the mark with the code.
 */
@Retention(RetentionPolicy.SOURCE)
@Target({ElementType.METHOD, ElementType.LOCAL_VARIABLE})
public @interface Safeguard {
    /** The name by which the tests' {@code Mutation} knows it. */
    String value();
}
