//! Lines in many shapes, each with the request that it records.

use super::*;

fn summary(request: Request<'_>) -> String {
    let millis = request.millis.map_or_default(|millis| format!("{millis}ms"));
    let all = [request.method, &request.route(), &request.status.to_string(), &millis, request.backend].join(" ");
    all.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn served(lines: &str) -> Vec<String> {
    let mut open = OpenRequests::default();
    lines.lines().filter_map(|line| open.complete(Request::read(line, Body::Plain)?, 1).map(summary)).collect()
}

#[test]
fn a_request_is_read_in_any_order() {
    for (lines, expected) in [
        (r#"10.0.0.7 - ann [04/Mar/2026:09:10:00 +0000] "GET /cart/7?key=a HTTP/1.1" 503 200 "-" "Bot (6.0)""#, "GET /cart/* 503"),
        (r#"[2026-03-04T09:10:00.000Z] "GET /cart;id=7 HTTP/2" 503 UF 0 91 2 - "-" "10.96.0.8:80""#, "GET /cart 503 2ms 10.96.0.8:80"),
        (
            r#"10.0.0.7:574 [04/Mar/2026:09:10:00.101] web app/one 0/0/-1/-1/3 503 200 - - SC-- "GET a.test/cart HTTP/2.0""#,
            "GET /cart 503 3ms app",
        ),
        (r#""GET /v2/cart HTTP/1.1" 503 1 "-" "Bot [en]" 80 0.250 [shop-cart-80] [] 10.0.0.2:80"#, "GET /v2/cart 503 250ms shop-cart-80"),
        (r#""GET /cart HTTP/2.0" 503 6 "-" "-" 46 "cart@kubernetes" "http://10.0.0.2:80" 7ms"#, "GET /cart 503 7ms cart@kubernetes"),
        (r#""GET /api/live/rooms HTTP/1.1" 503 1 "-" "ann@example.com""#, "GET /api/live/rooms 503"),
        (r#"09:10:00 | 500 |  6.1s | 10.0.0.7 | POST "/cart""#, "POST /cart 500 6100ms"),
        ("PUT /cart => sent 404 bytes in 200 msecs (HTTP/1.1 502)", "PUT /cart 502 200ms"),
        ("10.0.0.7:574 [500]: GET /cart", "GET /cart 500"),
        ("[INFO][10.0.0.7:574]: GET http://a.test/cart 500 21", "GET /cart 500"),
        ("[info] GET /cart\n[info] Sent 500 in 3ms", "GET /cart 500 3ms"),
        (
            r#""GET /cart HTTP/1.1" 503 UH - "-" 0 19 0 - "-" "curl" "7" "cart" "-" outbound|80||cart.shop -"#,
            "GET /cart 503 outbound|80||cart.shop",
        ),
        ("served /cart 502 in 4ms", "/cart 502 4ms"),
        ("10.0.0.7 /cart get 503", "GET /cart 503"),
        ("09:10:00 http://a.test/cart?id=4 post 503 12ms", "POST /cart 503 12ms"),
        ("https://a.test/cart GET 503", "GET /cart 503"),
        ("503 /cart delete", "DELETE /cart 503"),
        ("503 | 3ms | 10.0.0.7 | a.test/cart | get", "GET /cart 503 3ms"),
        ("/cart?id=4 get status=503", "GET /cart 503"),
        ("info get /cart -> 503", "GET /cart 503"),
        ("url=/cart method=get code=503", "GET /cart 503"),
        ("[a1] Started GET \"/cart\"\n[b2] Started GET \"/\"\n[a1] Completed 500 Internal Server Error in 3ms", "GET /cart 500 3ms"),
        (r#"{"DownstreamStatus":503,"Duration":9000000,"RequestMethod":"GET","RequestPath":"/cart/7"}"#, "GET /cart/* 503 9ms"),
        (r#"{"http": {"req": {"method": "GET", "url": "/cart?a=1"}, "res": {"statusCode": 503}}}"#, "GET /cart 503"),
        (r#"{"request":"GET /cart HTTP/1.1","status":"503","latency":4500}"#, "GET /cart 503"),
        ("level=info method=GET path=/cart upstream_status=200 status=503 duration_ms=12", "GET /cart 503 12ms"),
    ] {
        assert_eq!(served(lines), [expected], "{lines}");
    }
}

#[test]
fn probes_calls_and_other_numbers_are_no_requests() {
    for lines in [
        r#""GET /actuator/health/db HTTP/1.1" 503"#,
        r#""GET / HTTP/1.1" 503 0 "-" "kube-probe/1.34""#,
        "Started GET \"/healthz\"\nCompleted 500 Internal Server Error in 3ms",
        r#"[error] connect() failed, request: "GET /cart HTTP/1.1", upstream: "http://10.0.0.2""#,
        r#"{"url":"https://example.com/a","status":503}"#,
        r#"{"msg":"upstream call failed","path":"/a","status":503}"#,
        r#"HTTP Request: GET https://example.com/a "HTTP/1.1 503 Service Unavailable""#,
        r#"https://example.com:443 "GET /a HTTP/1.1" 503 0"#,
        "GET /prices returned 503",
        r#"[INFO] 10.0.0.7:4100 - 503 "A IN db.shop. udp 25 false 512" NOERROR qr,aa 500 0.0002s"#,
        "get https://example.com/a 503",
        "failed to get /prices 503",
        "sync: get /prices: 503 Service Unavailable",
        "delete /tmp/cache 500 files",
        r#"{"verb":"get","requestURI":"/api/v1/pods","responseStatus":{"code":503}}"#,
        "Sent 500 KB in 12ms",
        "Completed 500 rows in 12ms",
        "wrote 500 records to the file /data/a in 12ms",
    ] {
        assert_eq!(served(lines), [""; 0], "{lines}");
    }
}
