//! The address or path that a failed operation was aimed at, from the words of its error.

/// Paths that only the Kubernetes API has.
const API_PATHS: [&str; 5] = ["/api/v1/namespaces", "/api/v1/nodes", "/apis/", "/api?timeout", "/api/v1?timeout"];
/// Paths that only the kubelet's API has. Source: kubernetes/kubernetes, `pkg/kubelet/server/server.go`.
const KUBELET_PATHS: [&str; 5] = ["/containerLogs/", "/portForward/", "/stats/summary", "/metrics/resource", "/metrics/cadvisor"];
pub const KUBELET_PORT: &str = "10250";
/// `main.go:120` looks like a host with a port.
const SOURCE_FILES: [&str; 10] = ["go", "py", "java", "js", "ts", "rb", "rs", "cc", "yaml", "conf"];

/// The target of an operation. The last one in the message counts, because it belongs to the innermost error.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Target {
    /// `host` or `host:port`, without credentials.
    pub address: Option<String>,
    pub path: Option<String>,
    pub is_api_server: bool,
    /// The kind of server, if the class of an exception shows it.
    pub server: Option<&'static str>,
}

impl Target {
    pub fn in_message(message: &str) -> Self {
        let words = || message.rsplit([' ', '"', '\'', '(', ')', ',', '=']).map(|word| word.trim_end_matches([':', '.', ';']));
        // A URL has the name that was asked for, while `dial tcp` has only what it resolved to.
        let address = words().find_map(authority).or_else(|| words().find(|word| is_host_and_port(word)));
        let is_api_url = words().any(|word| word.starts_with("https://") && API_PATHS.iter().any(|path| word.contains(path)));
        Self {
            server: server_of_exception(message),
            is_api_server: is_api_url || address.is_some_and(|it| it.ends_with(":6443")),
            address: address.map(str::to_owned),
            path: words().find(|word| word.len() > 1 && word.starts_with('/')).map(str::to_owned),
        }
    }

    /// The value for a slot that the pattern did not fill.
    pub fn slot(&self, name: &str) -> Option<String> {
        match name {
            "address" => self.address.clone(),
            "path" => self.path.clone(),
            _ => None,
        }
    }
}

/// The host and port of the kubelet that a request went to, by its port or its path.
pub fn kubelet_in(message: &str) -> Option<(String, String)> {
    let address = Target::in_message(message).address?;
    let (host, port) = address.rsplit_once(':')?;
    let has_path = KUBELET_PATHS.iter().any(|path| message.contains(&format!("{address}{path}")));
    (has_path || port == KUBELET_PORT).then(|| (host.to_owned(), port.to_owned()))
}

fn authority(word: &str) -> Option<&str> {
    let authority = word.split_once("://")?.1.split(['/', '?']).next()?.rsplit('@').next()?;
    Some(authority).filter(|it| !it.is_empty())
}

fn is_host_and_port(word: &str) -> bool {
    let Some((host, port)) = word.rsplit_once(':') else { return false };
    let is_name = host.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-'))
        && (host.contains('.') || host.starts_with(|c: char| c.is_ascii_lowercase()))
        && !host.rsplit_once('.').is_some_and(|(_, ending)| SOURCE_FILES.contains(&ending));
    port.parse::<u16>().is_ok() && (is_name || host.starts_with('[') && host.ends_with(']'))
}

/// Ports that are assigned to one server, or that nearly all of its installations use.
pub const PORTS: [(&str, &str); 16] = [
    ("53", "DNS"),
    ("2379", "etcd"),
    ("3306", "MySQL"),
    ("5432", "PostgreSQL"),
    ("5672", "RabbitMQ"),
    ("6379", "Redis"),
    ("6443", "kube-apiserver"),
    ("9092", "Kafka"),
    ("9200", "Elasticsearch"),
    ("10248", "kubelet"),
    ("10250", "kubelet"),
    ("10257", "kube-controller-manager"),
    ("10259", "kube-scheduler"),
    ("15012", "istiod"),
    ("15021", "istio-proxy"),
    ("27017", "MongoDB"),
];

/// Drivers whose package is not named after their server.
const DRIVERS: [(&str, &str); 8] = [
    ("amqp", "RabbitMQ"),
    ("lettuce", "Redis"),
    ("mariadb", "MariaDB"),
    ("npgsql", "PostgreSQL"),
    ("pika", "RabbitMQ"),
    ("psycopg2", "PostgreSQL"),
    ("pymongo", "MongoDB"),
    ("pymysql", "MySQL"),
];

/// The server whose driver has thrown an exception: `MySQL` for `com.mysql.cj.exceptions.CJCommunicationsException: …`.
pub fn server_of_exception(line: &str) -> Option<&'static str> {
    let class = line.split([' ', ':']).find(|word| word.contains('.') && (word.ends_with("Exception") || word.ends_with("Error")))?;
    let class = class.to_ascii_lowercase();
    let by_name =
        PORTS.iter().map(|(_, server)| *server).find(|server| class.split('.').any(|part| part.starts_with(&server.to_ascii_lowercase())));
    by_name.or_else(|| DRIVERS.iter().find(|(driver, _)| class.split('.').any(|part| part == *driver)).map(|(_, server)| *server))
}

#[cfg(test)]
mod tests {
    use super::Target;

    #[test]
    fn addresses_and_paths() {
        for (message, address, path, is_api_server) in [
            (r#"Get "https://bob:pw@db.shop:8443/x": dial tcp 10.0.0.4:8443: refused"#, "db.shop:8443", "", false),
            (r#"Get "https://api.example.net/apis/apps/v1": EOF"#, "api.example.net", "", true),
            ("main.go:120 at 10:20:31 dial tcp [::1]:6443: refused", "[::1]:6443", "", true),
            ("server.go:88 open /etc/app/site.yaml: no such file", "", "/etc/app/site.yaml", false),
        ] {
            let it = Target::in_message(message);
            let found = (it.address.unwrap_or_default(), it.path.unwrap_or_default(), it.is_api_server);
            assert_eq!(found, (address.to_owned(), path.to_owned(), is_api_server), "{message}");
        }
    }
}
