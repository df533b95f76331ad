package selaras.consensus.ratis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import selaras.page.DamagedPageException;
import selaras.page.PageFile;
import selaras.page.PageName;
import selaras.page.PageStore;

/**
 * The service by which nodes write and read the pages on each other's disks. It is on the Raft
 * port, which only the nodes may reach, and has the mutual TLS of that port. It cannot delete or
 * list.
 */
final class PageService {
  private static final String NAME = "selaras.Pages";

  /** The question is the length of the name in a byte, the name, and the file. */
  static final MethodDescriptor<byte[], byte[]> WRITE = method("write");

  /**
   * The question is the name. The answer is the file, or empty if there is none. For a damaged file
   * it is one byte, which fails the check of the caller too.
   */
  static final MethodDescriptor<byte[], byte[]> READ = method("read");

  /** The question is empty. The answer is {@link PageStore#roomForTexts} in eight bytes. */
  static final MethodDescriptor<byte[], byte[]> ROOM = method("room");

  /** The question and the answer of {@link PageStore#among} are names between spaces. */
  static final MethodDescriptor<byte[], byte[]> AMONG = method("among");

  private PageService() {}

  private static MethodDescriptor<byte[], byte[]> method(String name) {
    return MethodDescriptor.newBuilder(new RawBytes(), new RawBytes())
        .setType(MethodDescriptor.MethodType.UNARY)
        .setFullMethodName(MethodDescriptor.generateFullMethodName(NAME, name))
        .build();
  }

  static ServerServiceDefinition of(PageStore disk) {
    return ServerServiceDefinition.builder(NAME)
        .addMethod(WRITE, answering(question -> write(disk, question)))
        .addMethod(READ, answering(question -> read(disk, question)))
        .addMethod(ROOM, answering(question -> room(disk)))
        .addMethod(AMONG, answering(question -> joined(disk.among(namesIn(question)))))
        .build();
  }

  static byte[] questionToWrite(PageFile page) {
    byte[] name = page.name().text().getBytes(US_ASCII);
    return ByteBuffer.allocate(1 + name.length + page.bytes().length)
        .put((byte) name.length)
        .put(name)
        .put(page.bytes())
        .array();
  }

  private static byte[] write(PageStore disk, byte[] question) throws IOException {
    var name = new PageName(new String(question, 1, question[0], US_ASCII));
    disk.write(
        PageFile.checked(name, Arrays.copyOfRange(question, 1 + question[0], question.length)));
    return new byte[0];
  }

  private static byte[] read(PageStore disk, byte[] question) throws IOException {
    var name = new PageName(new String(question, US_ASCII));
    try {
      return disk.read(name).map(PageFile::bytes).orElse(new byte[0]);
    } catch (DamagedPageException e) {
      return new byte[1];
    }
  }

  private static byte[] room(PageStore disk) throws IOException {
    return ByteBuffer.allocate(Long.BYTES).putLong(disk.roomForTexts()).array();
  }

  static byte[] joined(List<PageName> names) {
    return names.stream().map(PageName::text).collect(Collectors.joining(" ")).getBytes(US_ASCII);
  }

  static List<PageName> namesIn(byte[] joined) {
    return joined.length == 0
        ? List.of()
        : Stream.of(new String(joined, US_ASCII).split(" ")).map(PageName::new).toList();
  }

  private interface DiskCall {
    byte[] answer(byte[] question) throws IOException;
  }

  private static ServerCallHandler<byte[], byte[]> answering(DiskCall call) {
    return ServerCalls.asyncUnaryCall((question, answer) -> {
      try {
        answer.onNext(call.answer(question));
        answer.onCompleted();
      } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
        answer.onError(Status.ABORTED.withDescription(e.getMessage()).asException());
      }
    });
  }

  private static final class RawBytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        return stream.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
