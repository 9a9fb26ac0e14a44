package gcounter.bench.released;

import com.google.common.reflect.ClassPath;
import com.google.common.reflect.TypeToken;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the signatures of the Java types that we offer to other programs. Stateless. */
final class Signatures {
    private static final String ADD_PATH = "gcounter.bench.addpath.AddPath";

    private Signatures() {
    }

    /** Prints {@code signatures.txt} for the release on the class path. */
    public static void main(String[] args) throws IOException {
        offered().forEach(System.out::println);
    }

    private static SortedSet<String> offered() throws IOException {
        SortedSet<String> lines = new TreeSet<>();
        for (ClassPath.ClassInfo found : ClassPath.from(Signatures.class.getClassLoader()).getAllClasses()) {
            if (found.getName().startsWith("gcounter.") && isOffered(found.load())) {
                lines.addAll(of(found.load()));
            }
        }
        return lines;
    }

    /** A line for a public type, and one for each of its supertypes and public members. Empty if it is not public. */
    static List<String> of(Class<?> type) {
        if (!isPublic(type)) {
            return List.of();
        }
        return signatures(type).stream().map(line -> type.getName() + ": " + line.replace("java.lang.", "")).toList();
    }

    private static boolean isOffered(Class<?> type) {
        boolean hasMain = Stream.of(type.getMethods()).anyMatch(method -> method.getName().equals("main"));
        return type.getName().startsWith("gcounter.node.") || type.getName().equals(ADD_PATH) || hasMain;
    }

    private static boolean isPublic(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return Modifier.isPublic(type.getModifiers()) && (outer == null || isPublic(outer));
    }

    /** Inherited members count, so a member may move to a supertype. */
    private static List<String> signatures(Class<?> type) {
        List<String> lines = new ArrayList<>(List.of(type.isInterface() ? "interface" : "class"));
        Set<? extends Class<?>> supertypes = TypeToken.of(type).getTypes().rawTypes();
        for (Class<?> supertype : supertypes) {
            if (supertype != type && isPublic(supertype) && !supertype.getName().startsWith("java.lang.constant.")
                    && supertype != Object.class) {
                lines.add("is a " + supertype.getName());
            }
        }
        for (Constructor<?> constructor : type.getConstructors()) {
            lines.add("new" + parameters(constructor));
        }
        for (Field field : type.getFields()) {
            if (isOurs(field)) {
                lines.add(head(field, field.getGenericType()));
            }
        }
        for (Method method : type.getMethods()) {
            if (isOurs(method)) {
                lines.add(head(method, method.getGenericReturnType()) + parameters(method));
            }
        }
        return lines;
    }

    /** Leaves out what a type has from the JDK, and what it overrides of {@link Object}. */
    private static boolean isOurs(Member member) {
        return member.getDeclaringClass().getName().startsWith("gcounter.")
                && !Set.of("equals", "hashCode", "toString").contains(member.getName());
    }

    private static String head(Member member, Type type) {
        return (Modifier.isStatic(member.getModifiers()) ? "static " : "") + type.getTypeName() + " "
                + member.getName();
    }

    private static String parameters(Executable executable) {
        String thrown = names(executable.getGenericExceptionTypes());
        return "(" + names(executable.getGenericParameterTypes()) + ")" + (thrown.isEmpty() ? "" : " throws " + thrown);
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }
}
