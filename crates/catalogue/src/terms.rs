//! The products, languages, runtimes and distributions that advice names, and the words by which an input shows them.

/// An input that shows one member of a family rules out advice about the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Family {
    Language,
    Runtime,
    Distribution,
    Store,
    Network,
    Proxy,
    Controller,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Term {
    pub family: Family,
    pub id: &'static str,
    /// Its names in advice, separated by commas.
    names: &'static str,
    /// Its words in an input, in lower case.
    signs: &'static str,
    /// For a product, what it is written in. `c` includes C++.
    pub language: &'static str,
}

const fn term(family: Family, id: &'static str, names: &'static str, signs: &'static str, language: &'static str) -> Term {
    Term { family, id, names, signs, language }
}

#[rustfmt::skip]
pub static TERMS: &[Term] = &[
    term(Family::Language, "java", "Java,JVM,Spring", "java,javax,jvm,jdk,openjdk,temurin,springframework", ""),
    term(Family::Language, "node", "Node.js,npm", "node_modules,nodejs,node.js,npm", ""),
    term(Family::Language, "python", "Python,Django,Gunicorn,Celery", "python,python3,psycopg2,django,gunicorn,celery,urllib3,site-packages", ""),
    term(Family::Language, "go", "Go", "goroutine,golang,dial tcp,x509:", ""),
    term(Family::Language, "ruby", "Ruby,Rails", "ruby,activerecord,rubygems", ""),
    term(Family::Language, "php", "PHP", "php,pdoexception", ""),
    term(Family::Language, "dotnet", ".NET", "dotnet,aspnet,aspnetcore", ""),
    term(Family::Runtime, "containerd", "containerd", "containerd,pull and unpack image", ""),
    term(Family::Runtime, "cri-o", "CRI-O", "cri-o,crio,pinging container registry", ""),
    term(Family::Runtime, "docker", "Docker Engine,dockerd", "dockerd,error response from daemon", ""),
    term(Family::Distribution, "eks", "EKS", "eks,eksctl", ""),
    term(Family::Distribution, "gke", "GKE", "gke", ""),
    term(Family::Distribution, "aks", "AKS", "aks,azmk8s", ""),
    term(Family::Distribution, "openshift", "OpenShift", "openshift", ""),
    term(Family::Distribution, "k3s", "k3s", "k3s,k3d", ""),
    term(Family::Distribution, "rke2", "RKE2", "rke2", ""),
    term(Family::Distribution, "k0s", "k0s", "k0s", ""),
    term(Family::Distribution, "microk8s", "MicroK8s", "microk8s", ""),
    term(Family::Distribution, "talos", "Talos", "talos,talosctl", ""),
    term(Family::Distribution, "minikube", "minikube", "minikube,192.168.49.2", ""),
    term(Family::Distribution, "kind", "", "kindest,kind-control-plane,kind-worker", ""),
    term(Family::Store, "postgresql", "PostgreSQL,PgBouncer", "postgres,postgresql,psql,psycopg2,pgbouncer,pq,5432,password authentication failed", "c"),
    term(Family::Store, "mysql", "MySQL,MariaDB", "mysql,mysqld,mariadb,pymysql,3306,using password", "c"),
    term(Family::Store, "sql-server", "SQL Server", "mssql,sqlserver,sqlclient,sql server", "c"),
    term(Family::Store, "oracle", "Oracle", "ora", "c"),
    term(Family::Store, "sqlite", "SQLite", "sqlite,sqlite3", "c"),
    term(Family::Store, "mongodb", "MongoDB", "mongo,mongod,mongodb,pymongo,mongoservererror,27017", "c"),
    term(Family::Store, "redis", "Redis", "redis,valkey,6379,maxmemory", "c"),
    term(Family::Store, "clickhouse", "ClickHouse", "clickhouse", "c"),
    term(Family::Store, "elasticsearch", "Elasticsearch,OpenSearch", "elasticsearch,opensearch", "java"),
    term(Family::Store, "cassandra", "Cassandra", "cassandra", "java"),
    term(Family::Store, "kafka", "Kafka", "kafka", "java"),
    term(Family::Store, "rabbitmq", "RabbitMQ", "rabbitmq,amqp", "erlang"),
    term(Family::Store, "minio", "MinIO", "minio", "go"),
    term(Family::Network, "calico", "Calico", "calico", "go"),
    term(Family::Network, "cilium", "Cilium", "cilium", "go"),
    term(Family::Network, "flannel", "Flannel,flannel", "flannel", "go"),
    term(Family::Proxy, "nginx", "nginx,ingress-nginx", "nginx", "c"),
    term(Family::Proxy, "traefik", "Traefik", "traefik", "go"),
    term(Family::Proxy, "haproxy", "HAProxy", "haproxy", "c"),
    term(Family::Controller, "argocd", "Argo CD", "argocd,comparisonerror", "go"),
    term(Family::Controller, "flux", "Flux", "flux,fluxcd", "go"),
    term(Family::Controller, "karpenter", "Karpenter", "karpenter", "go"),
    term(Family::Controller, "velero", "Velero", "velero", "go"),
    term(Family::Controller, "external-dns", "external-dns", "external-dns", "go"),
    term(Family::Controller, "prometheus", "Prometheus", "prometheus", "go"),
    term(Family::Controller, "loki", "Loki", "loki", "go"),
    term(Family::Controller, "jenkins", "Jenkins", "jenkins", "java"),
    term(Family::Controller, "keycloak", "Keycloak", "keycloak", "java"),
    term(Family::Controller, "kube-proxy", "", "kube-proxy", "go"),
];

impl Term {
    pub fn name(&self) -> &'static str {
        self.names.split(',').next().unwrap_or_default()
    }

    pub fn is_product(&self) -> bool {
        !self.language.is_empty()
    }

    pub fn begins(&self, sentence: &str) -> bool {
        self.names.split_terminator(',').any(|name| sentence.starts_with(name))
    }
}

/// The terms in a piece of advice.
pub fn named_in(advice: &str) -> Vec<&'static Term> {
    TERMS.iter().filter(|term| has_any(advice, term.names)).collect()
}

/// The terms that a piece of input shows.
pub fn shown_in(input: &str) -> Vec<&'static Term> {
    let lower = input.to_ascii_lowercase();
    TERMS.iter().filter(|term| has_any(&lower, term.signs)).collect()
}

fn has_any(text: &str, words: &str) -> bool {
    let is_edge = |at: usize| !text.as_bytes().get(at).is_some_and(u8::is_ascii_alphanumeric);
    let is_whole = |word: &str| text.match_indices(word).any(|(at, _)| is_edge(at.wrapping_sub(1)) && is_edge(at + word.len()));
    words.split_terminator(',').any(|word| text.contains(word) && is_whole(word))
}
