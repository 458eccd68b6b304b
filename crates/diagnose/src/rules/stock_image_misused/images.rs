//! What official images do when they run without settings. Sources: their Dockerfiles and entrypoint scripts.

use porthole_model::spec::Node;

#[derive(Clone, Copy)]
pub(super) struct Image {
    pub name: &'static str,
    /// The ports on which any variant listens, the main one first.
    pub ports: &'static [i64],
    /// The directories of its data. A mount elsewhere may be configuration.
    pub data: &'static [&'static str],
    /// It cannot set up new data without a variable that begins with one of these. The usual one is first.
    pub required: &'static [&'static str],
    /// Older releases start without that variable.
    pub required_since: u32,
    pub user: User,
}

/// The `USER` of an image. The kubelet can verify only a number.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum User {
    Root,
    Named,
    Numeric,
}

const MYSQL: &[&str] = &["MYSQL_ROOT_PASSWORD", "MYSQL_ALLOW_EMPTY_PASSWORD", "MYSQL_RANDOM_ROOT_PASSWORD"];
const MARIADB: &[&str] = &[
    "MARIADB_ROOT_PASSWORD",
    "MARIADB_ALLOW_EMPTY_ROOT_PASSWORD",
    "MARIADB_RANDOM_ROOT_PASSWORD",
    "MYSQL_ROOT_PASSWORD",
    "MYSQL_ALLOW_EMPTY_PASSWORD",
    "MYSQL_RANDOM_ROOT_PASSWORD",
];
const POSTGRES: &[&str] = &["POSTGRES_PASSWORD", "POSTGRES_HOST_AUTH_METHOD"];

const IMAGES: &[Image] = &[
    row("nginx", &[80], &["/usr/share/nginx/html", "/var/cache/nginx", "/var/log/nginx"]),
    Image { user: User::Numeric, ..row("nginxinc/nginx-unprivileged", &[8080], &["/usr/share/nginx/html"]) },
    row("httpd", &[80], &["/usr/local/apache2/htdocs"]),
    row("tomcat", &[8080], &["/usr/local/tomcat/webapps"]),
    row("redis", &[6379], &["/data"]),
    Image { required: POSTGRES, required_since: 13, ..row("postgres", &[5432], &["/var/lib/postgresql"]) },
    Image { required: MYSQL, ..row("mysql", &[3306, 33060], &["/var/lib/mysql"]) },
    Image { required: MARIADB, ..row("mariadb", &[3306], &["/var/lib/mysql"]) },
    row("mongo", &[27017], &["/data/db"]),
    row("rabbitmq", &[5672, 4369, 15672, 15692, 25672], &["/var/lib/rabbitmq"]),
    Image { user: User::Named, ..row("memcached", &[11211], &[]) },
    Image { user: User::Numeric, ..row("grafana/grafana", &[3000], &["/var/lib/grafana"]) },
    Image { user: User::Named, ..row("prom/prometheus", &[9090], &["/prometheus"]) },
];

/// Docker Hub and its mirrors, in the order in which they are stripped.
const PREFIXES: [&str; 5] = ["index.docker.io/", "docker.io/", "mirror.gcr.io/", "public.ecr.aws/docker/", "library/"];

const fn row(name: &'static str, ports: &'static [i64], data: &'static [&'static str]) -> Image {
    Image { name, ports, data, required: &[], required_since: 0, user: User::Root }
}

/// The official image that a container runs, with its tag.
pub(super) fn of(container: &Node) -> Option<(&'static Image, &str)> {
    let written = container.get("image")?.literal()?.split('@').next()?;
    let short = PREFIXES.into_iter().fold(written, |rest, prefix| rest.strip_prefix(prefix).unwrap_or(rest));
    let (name, tag) = short.split_once(':').unwrap_or((short, ""));
    Some((IMAGES.iter().find(|it| it.name == name)?, tag))
}
