import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Repeats calls as fast as they return. Each line of the input has a load, a number of threads and
 * a number of seconds, and gets one line with the calls a second and their number.
 */
final class CallLoads {
  private CallLoads() {}

  interface Call {
    /** The name is new in each call, and threads are numbered from 1. */
    void run(String name, int thread) throws Exception;
  }

  /** Responds to the lines that name none of the calls. */
  interface OtherLoads {
    String respond(List<String> words) throws Exception;
  }

  /** Responds to the lines of the input, until it ends. */
  static void serve(Map<String, Call> calls, OtherLoads others) throws Exception {
    // the threads of a client would keep a program alive that has failed
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              failure.printStackTrace();
              System.exit(1);
            });
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      List<String> words = List.of(line.split(" "));
      Call call = calls.get(words.get(0));
      System.out.println(
          call == null
              ? others.respond(words)
              : measure(call, Integer.parseInt(words.get(1)), Long.parseLong(words.get(2))));
    }
  }

  static String response(double rate, int count) {
    return String.format(Locale.ROOT, "%.2f %d", rate, count);
  }

  /** Runs each task in its own thread, and adds up their results. */
  static int sumInParallel(List<Callable<Integer>> tasks) throws Exception {
    int sum = 0;
    try (ExecutorService threads = Executors.newFixedThreadPool(tasks.size())) {
      for (Future<Integer> result : threads.invokeAll(tasks)) {
        sum += result.get();
      }
    }
    return sum;
  }

  private static String measure(Call call, int threads, long seconds) throws Exception {
    long begun = System.nanoTime();
    List<Callable<Integer>> callers = new ArrayList<>();
    for (int i = 1; i <= threads; i++) {
      int thread = i;
      callers.add(() -> repeat(call, thread, begun + TimeUnit.SECONDS.toNanos(seconds)));
    }
    int count = sumInParallel(callers);
    return response(count * 1e9 / (System.nanoTime() - begun), count);
  }

  private static int repeat(Call call, int thread, long end) throws Exception {
    int count = 0;
    for (; System.nanoTime() < end; count++) {
      call.run(end + "-" + thread + "-" + count, thread);
    }
    return count;
  }
}
