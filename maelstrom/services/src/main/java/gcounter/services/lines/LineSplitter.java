package gcounter.services.lines;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;

/**
 * Splits the input into lines, and buffers an incomplete last line. Runs on the connection's event loop.
 *
 * <p>It passes lines to its receiver in place. A {@code ByteToMessageDecoder} that did so would defeat back-pressure,
 * because it keeps reading until it has passed a message down the pipeline.
 */
public final class LineSplitter extends SimpleChannelInboundHandler<ByteBuf> {
    /** Only reads of at least so many bytes are offered to {@link Receiver#lines}. */
    private static final int LARGE_READ = 1 << 10;

    private final int maxLength;
    private final Receiver receiver;
    /** Null between lines. */
    private ByteBuf incomplete;
    private boolean failed;

    /** Receives the lines while the connection is open. The bytes are valid during the call only. */
    @FunctionalInterface
    public interface Receiver {
        void line(byte[] bytes, int offset, int length);

        /** Takes whole lines that it can frame by itself, and returns the start of the first line that it leaves. */
        default int lines(byte[] bytes, int offset, int limit) {
            return offset;
        }
    }

    /** @param maxLength in bytes; a longer line throws, and all input after it is dropped */
    public LineSplitter(int maxLength, Receiver receiver) {
        this.maxLength = maxLength;
        this.receiver = receiver;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf in) {
        byte[] bytes = in.hasArray() ? in.array() : ByteBufUtil.getBytes(in);
        int start = in.hasArray() ? in.arrayOffset() + in.readerIndex() : 0;
        int end = start + in.readableBytes();
        boolean isLarge = in.readableBytes() >= LARGE_READ;
        while (start < end && !failed && context.channel().isOpen()) {
            int stop = lineEnd(bytes, start, end);
            checkLength(stop - start);
            if (stop < end && incomplete == null) {
                receiver.line(bytes, start, stop - start);
            } else {
                if (incomplete == null) {
                    incomplete = context.alloc().heapBuffer(stop - start, maxLength);
                }
                incomplete.writeBytes(bytes, start, stop - start);
                if (stop < end) {
                    passBufferedLine();
                }
            }
            start = stop + 1;
            if (isLarge && start < end && context.channel().isOpen()) {
                start = receiver.lines(bytes, start, start + Math.min(end - start, maxLength));
            }
        }
    }

    /** Passes on a last line that has no newline, unless it is blank. */
    public void endInput() {
        if (incomplete != null && !failed && !incomplete.toString(StandardCharsets.UTF_8).isBlank()) {
            passBufferedLine();
        }
    }

    private void passBufferedLine() {
        receiver.line(incomplete.array(), incomplete.arrayOffset(), incomplete.readableBytes());
        releaseIncomplete();
    }

    private static int lineEnd(byte[] bytes, int start, int end) {
        for (int i = start; i < end; i++) {
            if (bytes[i] == '\n') {
                return i;
            }
        }
        return end;
    }

    private void checkLength(int more) {
        if (more + (incomplete == null ? 0 : incomplete.readableBytes()) > maxLength) {
            failed = true;
            throw new TooLongFrameException("a line may have " + maxLength + " bytes");
        }
    }

    private void releaseIncomplete() {
        ReferenceCountUtil.release(incomplete);
        incomplete = null;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        releaseIncomplete();
    }
}
