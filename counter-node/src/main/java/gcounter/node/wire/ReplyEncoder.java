package gcounter.node.wire;

import java.util.Arrays;

/**
 * Encodes a flood of {@code add_ok} and {@code read_ok} a word at a time, to the same bytes as the {@link StreamOutbox}
 * does. Used by the flusher.
 *
 * <p>It writes whole words, so a name of five bytes also writes three bytes of padding. The next part overwrites the
 * padding. After the last part, the padding lies in reserved room beyond the buffer's length, and is never sent.
 */
final class ReplyEncoder {
    /** Room for all of a reply but its two names, and for what its last part writes past its end. */
    private static final int ROOM = 160;

    private static final Phrase REPLY = Phrase.of(StreamOutbox.REPLY);
    private static final Phrase ADD_OK = Phrase.of(StreamOutbox.ADD_OK);
    private static final Phrase END = Phrase.of(StreamOutbox.END);

    private final ByteBuilder buffer;
    private final Phrase header;
    /** The end of a {@code read_ok}, after its id. Many reads in a row get the same value. */
    private final byte[] readOkEnd = Arrays.copyOf(StreamOutbox.READ_OK, ROOM);
    private int readOkEndLength;
    private long readOkValue = -1;

    /** Fixed text with its first three words. HotSpot compiles the fields of a constant record into the code. */
    @SuppressWarnings("ArrayRecordComponent") // phrases are never compared or changed
    private record Phrase(byte[] text, int length, long first, long second, long third) {
        private static final int MAX_IN_WORDS = 3 * Long.BYTES;

        static Phrase of(byte[] text) {
            byte[] padded = Arrays.copyOf(text, MAX_IN_WORDS);
            return new Phrase(text, text.length, Words.get(padded, 0), Words.get(padded, 8), Words.get(padded, 16));
        }

        int put(byte[] bytes, int at) {
            if (length > MAX_IN_WORDS) {
                System.arraycopy(text, 0, bytes, at, length);
            } else {
                Words.put(bytes, at, first);
                Words.put(bytes, at + 8, second);
                Words.put(bytes, at + 16, third);
            }
            return at + length;
        }
    }

    /** @param header the start of each reply, up to the client's name */
    ReplyEncoder(ByteBuilder buffer, byte[] header) {
        this.buffer = buffer;
        this.header = Phrase.of(header);
    }

    /** @param inReplyTo 0 or more */
    void addOk(Client client, long inReplyTo) {
        byte[] bytes = reserve(client);
        int at = putStart(bytes, client, inReplyTo);
        buffer.setLength(ADD_OK.put(bytes, at));
    }

    /** Both numbers are 0 or more. */
    void readOk(Client client, long inReplyTo, long value) {
        if (value != readOkValue) {
            int valueEnd = Words.putDecimal(readOkEnd, StreamOutbox.READ_OK.length, value);
            readOkEndLength = END.put(readOkEnd, valueEnd);
            readOkValue = value;
        }
        byte[] bytes = reserve(client);
        int at = putStart(bytes, client, inReplyTo);
        System.arraycopy(readOkEnd, 0, bytes, at, readOkEndLength);
        buffer.setLength(at + readOkEndLength);
    }

    private byte[] reserve(Client client) {
        return buffer.reserve(header.length + client.quotedLength() + ROOM);
    }

    private int putStart(byte[] bytes, Client client, long inReplyTo) {
        int at = header.put(bytes, buffer.length());
        int nameLength = client.quotedLength();
        if (nameLength <= Long.BYTES) {
            Words.put(bytes, at, client.quotedWord());
        } else {
            System.arraycopy(client.quoted(), 0, bytes, at, nameLength);
        }
        at = REPLY.put(bytes, at + nameLength);
        return Words.putDecimal(bytes, at, inReplyTo);
    }
}
