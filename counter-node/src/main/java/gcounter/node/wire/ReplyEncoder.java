package gcounter.node.wire;

import java.util.Arrays;

/**
 * Encodes a flood of {@code add_ok} and {@code read_ok} a word at a time, to the same bytes as the {@link StreamOutbox}
 * does. A part of a reply may write past its end, because the next part overwrites that. Used by the flusher.
 */
final class ReplyEncoder {
    /** Room for all of a reply but its two names, and for what its last part writes past its end. */
    private static final int ROOM = 160;

    private static final Phrase REPLY = Phrase.of(StreamOutbox.REPLY);
    private static final Phrase ADD_OK = Phrase.of(StreamOutbox.ADD_OK);
    private static final Phrase READ_OK = Phrase.of(StreamOutbox.READ_OK);
    private static final Phrase END = Phrase.of(StreamOutbox.END);

    private final ByteBuilder buffer;
    private final Phrase header;

    /** Fixed text with its first four words. HotSpot compiles the fields of a constant record into the code. */
    @SuppressWarnings("ArrayRecordComponent") // phrases are never compared or changed
    private record Phrase(byte[] text, long first, long second, long third, long fourth) {
        private static final int MAX_IN_WORDS = 4 * Long.BYTES;

        static Phrase of(byte[] text) {
            byte[] padded = Arrays.copyOf(text, MAX_IN_WORDS);
            return new Phrase(text, Words.get(padded, 0), Words.get(padded, 8), Words.get(padded, 16),
                    Words.get(padded, 24));
        }

        int put(byte[] bytes, int at) {
            if (text.length > MAX_IN_WORDS) {
                System.arraycopy(text, 0, bytes, at, text.length);
            } else {
                Words.put(bytes, at, first);
                Words.put(bytes, at + 8, second);
                Words.put(bytes, at + 16, third);
                Words.put(bytes, at + 24, fourth);
            }
            return at + text.length;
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
        byte[] bytes = reserve(client);
        int at = putStart(bytes, client, inReplyTo);
        at = READ_OK.put(bytes, at);
        at = Words.putDecimal(bytes, at, value);
        buffer.setLength(END.put(bytes, at));
    }

    private byte[] reserve(Client client) {
        return buffer.reserve(header.text.length + client.quotedLength() + ROOM);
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
