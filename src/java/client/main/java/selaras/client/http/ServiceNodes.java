package selaras.client.http;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import selaras.client.http.routing.CallSituation;
import selaras.client.http.routing.NextStep;
import selaras.client.http.socket.Address;

/**
 * The nodes of a cluster, in the order in which this process calls them. After a failure, a node is
 * called last for a while.
 */
public final class ServiceNodes {
  private final List<ServiceNode> nodes;
  private final boolean staysWithNext;

  /**
   * @param staysWithNext whether a node that failed is called only when no other node is in use,
   *     and does not get its place in the order back by itself
   */
  private ServiceNodes(List<URI> addresses, int first, boolean staysWithNext) {
    List<ServiceNode> order = new ArrayList<>();
    for (int i = 0; i < addresses.size(); i++) {
      order.add(new ServiceNode(addresses.get((first + i) % addresses.size())));
    }
    this.nodes = List.copyOf(order);
    this.staysWithNext = staysWithNext;
  }

  /**
   * Returns nodes that are called in the given order: the first node until it fails, then the next
   * one until that fails.
   */
  public static ServiceNodes inOrder(List<URI> addresses) {
    return new ServiceNodes(
        addresses.stream().map(address -> withoutSlashes(address.toString())).toList(), 0, true);
  }

  /**
   * Parses the addresses of nodes. The first node is chosen at random, so that many processes
   * spread over the nodes. A node that failed gets its place in the order back after a while.
   *
   * @param text addresses like {@code http://host:port}, separated by commas
   * @throws IllegalArgumentException if an address is malformed or there is none
   */
  public static ServiceNodes parse(String text) {
    List<URI> addresses = new ArrayList<>();
    for (String part : text == null ? new String[0] : text.split(",")) {
      if (!part.isBlank()) {
        try {
          addresses.add(address(part.strip()));
        } catch (IllegalArgumentException e) {
          throw new IllegalArgumentException("nodes: " + e.getMessage(), e);
        }
      }
    }
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException("nodes: there has to be one, like http://host:8001");
    }
    return new ServiceNodes(
        addresses, ThreadLocalRandom.current().nextInt(addresses.size()), false);
  }

  /** Returns the same nodes in the same order, but calls stay with one until it fails. */
  public ServiceNodes sticky() {
    return inOrder(nodes.stream().map(node -> node.uri).toList());
  }

  /**
   * Parses the address of one node.
   *
   * @throws IllegalArgumentException if it is malformed; the message has the reason and the text
   */
  public static URI address(String text) {
    try {
      Address.of(new URI(text));
      // the client sends no name or password, and the address appears in logs and exceptions
      return withoutSlashes(text.replaceFirst("^(\\w+://)[^/]*@", "$1"));
    } catch (URISyntaxException e) {
      throw malformed("not like http://host:8001", text);
    } catch (IllegalArgumentException e) {
      throw malformed(e.getMessage(), text);
    }
  }

  private static IllegalArgumentException malformed(String why, String text) {
    String shown = text.replaceFirst("^(\\w+://)?.*@", "$1***@");
    return new IllegalArgumentException(why + ": '" + shown + "'");
  }

  private static URI withoutSlashes(String address) {
    return URI.create(address.replaceAll("/+$", ""));
  }

  List<ServiceNode> all() {
    return nodes;
  }

  /**
   * Returns the nodes in the order of preference, whatever their rests.
   *
   * @param best the node that suits a call better than the others
   */
  List<ServiceNode> order(Optional<ServiceNode> best) {
    List<ServiceNode> order = new ArrayList<>(nodes.size());
    best.ifPresent(order::add);
    for (ServiceNode node : nodes) {
      if (!order.contains(node) && !(staysWithNext && node.health().isFailing())) {
        order.add(node);
      }
    }
    nodes.stream().filter(node -> !order.contains(node)).forEach(order::add);
    return order;
  }

  /** Returns the node that the routing rule calls first, among those that were not tried. */
  static ServiceNode first(List<ServiceNode> order, Predicate<ServiceNode> isTried, long now) {
    List<CallSituation.Node> views =
        order.stream().map(node -> node.view(now, isTried.test(node), false)).toList();
    return order.get(NextStep.first(views));
  }

  @Override
  public String toString() {
    return nodes.toString();
  }
}
