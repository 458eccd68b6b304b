package tickets;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Books a seat. It needs PostgreSQL to start, and PostgreSQL and pricing to answer /book. */
public final class Booking {
  private static final List<Object> RESERVED = new ArrayList<>();
  private static Logger log;

  public static void main(String[] arguments) throws IOException {
    System.setProperty("java.util.logging.SimpleFormatter.format", "%1$tFT%1$tT.%1$tLZ %4$s %3$s : %5$s%6$s%n");
    log = Logger.getLogger("tickets.Booking");
    log.info("Starting Booking 2.1");
    try {
      execute("create table if not exists seats (price int)");
      for (int count = setting("POOL_SIZE", 1); count > 0; count--) RESERVED.add(connect());
    } catch (SQLException cause) {
      throw new IllegalStateException("Failed to initialise the seat repository", cause);
    }
    for (int count = setting("SEAT_MAP_MB", 1); count > 0; count--) RESERVED.add(new byte[1 << 20]);
    HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
    server.createContext("/healthz", exchange -> answer(exchange, 200));
    server.createContext("/book", Booking::book);
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
    log.info("Started Booking on port 8080");
  }

  private static void book(HttpExchange exchange) throws IOException {
    try {
      URLConnection pricing = URI.create(System.getenv("PRICING_URL") + "/price").toURL().openConnection();
      pricing.setConnectTimeout(3000);
      pricing.setReadTimeout(5000);
      try (var body = pricing.getInputStream()) {
        execute("insert into seats values (" + Integer.parseInt(new String(body.readAllBytes())) + ")");
      }
      log.info("Booked a seat");
      answer(exchange, 200);
    } catch (IOException | SQLException cause) {
      log.log(Level.SEVERE, "Request processing failed", new IllegalStateException("Could not book a seat", cause));
      answer(exchange, 500);
    }
  }

  private static void answer(HttpExchange exchange, int status) throws IOException {
    exchange.sendResponseHeaders(status, -1);
    exchange.close();
  }

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(System.getenv("JDBC_URL"), "shop", System.getenv("DB_PASSWORD"));
  }

  private static void execute(String sql) throws SQLException {
    try (Connection connection = connect()) {
      connection.createStatement().execute(sql);
    }
  }

  private static int setting(String name, int fallback) {
    return System.getenv(name) == null ? fallback : Integer.parseInt(System.getenv(name));
  }
}
