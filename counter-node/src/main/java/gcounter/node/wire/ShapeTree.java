package gcounter.node.wire;

import gcounter.node.wire.Step.Then;

/**
 * Learns the shapes of requests. A <em>shape</em> is a line with holes in place of the values that vary. Shapes with
 * the same start share their first {@link Step steps}, so each path through the tree is one learned line:
 *
 * <pre>
 * {"id":_,"src":"_","dest":"n0","body":{"type":" ─┬─ add","delta":_,"msg_id":_}}
 *                                                 └─ read","msg_id":_}}
 * </pre>
 *
 * <p>It learns only from adds and reads that the {@link RequestScanner} accepts. Their fields may have any order, and
 * any white space between them. A tree that has grown too large starts again, which bounds its memory and the time for
 * a line. Used by one handler.
 */
final class ShapeTree extends TokenScanner {
    private static final int MAX_STEPS = 256;
    /** The longest line whose shape is learned, in bytes, with its line feed. */
    private static final int MAX_LINE = 512;
    private static final long DEST = word("dest");

    private final RequestScanner scanner = new RequestScanner(new ClientTable());
    private final Step root = new Step(new byte[0], 0, 0, Then.LITERAL);
    private final boolean skipsOtherMembers;
    private int steps;
    /** The last step of the line that is being learned. */
    private Step last;
    /** Where the part of that line starts that has no step yet. */
    private int literalStart;

    /** @param skipsOtherMembers as for the {@link ShapeScanner} */
    ShapeTree(boolean skipsOtherMembers) {
        this.skipsOtherMembers = skipsOtherMembers;
    }

    /** The step to try at the start of a line; null if no shape is known. */
    Step first() {
        return root.next;
    }

    /** Learns the shape of the line that starts at the offset, if it is a plain request and ends before the limit. */
    void learn(byte[] line, int offset, int limit) {
        int bound = Math.min(limit, offset + MAX_LINE);
        int lineFeed = offset;
        while (lineFeed < bound && line[lineFeed] != '\n') {
            lineFeed++;
        }
        int length = lineFeed - offset;
        if (lineFeed == bound || !scanner.scan(line, offset, length) || scanner.type() == RequestScanner.Type.CAS_OK) {
            return;
        }
        if (scanner.hasOtherMembers() && !skipsOtherMembers) {
            return;
        }
        if (steps > MAX_STEPS) {
            root.next = null;
            steps = 0;
        }
        last = root;
        literalStart = offset;
        start(line, offset, length);
        findHoles();
        boolean isAdd = scanner.type() == RequestScanner.Type.ADD;
        addLiteral(lineFeed + 1, isAdd ? Then.END_OF_ADD : Then.END_OF_READ);
    }

    /** Walks the members of the line. The scanner has checked its syntax. */
    private void findHoles() {
        boolean inBody = false;
        for (int token = next(); token != END; token = next()) {
            if (token == '}') {
                inBody = false;
            } else if (token == '"') {
                string();
                long name = word;
                next(); // the colon
                int first = next();
                switch (first) {
                    case '{' -> inBody = true;
                    case '"' -> onText(name, inBody);
                    default -> onNumber(name, inBody, first);
                }
            }
        }
    }

    private void onText(long name, boolean inBody) {
        string();
        if (name == RequestScanner.SRC && !inBody) {
            addHole(stringStart, stringStart + stringLength, Then.SOURCE);
        } else if (name != RequestScanner.TYPE && name != DEST && stringLength > 0) {
            addHole(stringStart, stringStart + stringLength, Then.OTHER_TEXT);
        }
    }

    private void onNumber(long name, boolean inBody, int firstDigit) {
        int from = position() - 1;
        integer(firstDigit);
        if (inBody && name == RequestScanner.MSG_ID) {
            addHole(from, position(), Then.MESSAGE_ID);
        } else if (inBody && name == RequestScanner.DELTA) {
            addHole(from, position(), Then.DELTA);
        } else {
            addHole(from, position(), Then.OTHER_NUMBER);
        }
    }

    private void addHole(int from, int to, Then hole) {
        addLiteral(from, hole);
        literalStart = to;
    }

    private void addLiteral(int to, Then then) {
        while (to - literalStart > Step.MAX_LITERAL) {
            addStep(new Step(bytes, literalStart, literalStart + Step.MAX_LITERAL, Then.LITERAL));
            literalStart += Step.MAX_LITERAL;
        }
        addStep(new Step(bytes, literalStart, to, then));
    }

    /** Follows the same step if the tree has it. A new one comes first, because older shapes may be out of use. */
    private void addStep(Step step) {
        for (Step known = last.next; known != null; known = known.alternative) {
            if (known.isSameAs(step)) {
                last = known;
                return;
            }
        }
        step.alternative = last.next;
        last.next = step;
        last = step;
        steps++;
    }
}
