//! Consistent pseudonyms for names and addresses. Derived names change with their base: `etcd-cp-1` still belongs to `cp-1`.

mod camel_case;

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::order::SharedSort;
use serde::{Deserialize, Serialize};

use crate::addresses::Addresses;
use crate::hit::Secret;

/// What to hide in addition to secrets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "four switches of the user")]
pub struct HideOptions {
    /// IP addresses.
    pub addresses: bool,
    /// Names of nodes and other hosts.
    pub hosts: bool,
    /// Namespaces.
    pub namespaces: bool,
    /// Image registries.
    pub registries: bool,
}

/// The names that are known to occur in a text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names {
    /// Nodes.
    pub nodes: Vec<String>,
    /// Other hosts, such as the API server and ingress hosts.
    pub hosts: Vec<String>,
    /// Namespaces.
    pub namespaces: Vec<String>,
    /// All namespaces, if the pseudonyms must sort among those that stay as the names do.
    pub namespace_order: Vec<String>,
    /// Image registries, without port.
    pub registries: Vec<String>,
    /// IP addresses. The aliases of those listed here keep their order.
    pub addresses: Vec<String>,
    /// The contexts and clusters of a kubeconfig.
    pub contexts: Vec<String>,
    /// Workloads and Services. They keep their names, even if a host begins with one.
    pub kept: Vec<String>,
}

/// What was replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AliasKind {
    /// A secret.
    Secret(Secret),
    /// An IP address.
    Address,
    /// A node or another host.
    Host,
    /// A namespace.
    Namespace,
    /// An image registry.
    Registry,
    /// A workload.
    Workload,
}

/// One replacement, as listed in the preview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replacement {
    /// What was replaced.
    pub kind: AliasKind,
    /// The original; empty for secrets.
    pub was: String,
    /// The replacement.
    pub is: String,
    /// Number of occurrences.
    pub count: u32,
}

/// Generic names that identify nobody. Many also occur in kubectl's own output, where they must not be replaced.
const COMMON: &str = " admin aks api app application apps argocd auth backend build cache ci cluster com config control-plane controlplane core data database db \
    default demo dev development dns docker docker-desktop edge eks env events example example.com example.net example.org \
    frontend gateway gke image infra infrastructure ingress internal io \
    jobs k3s k8s kind kind-control-plane kube kubernetes kubernetes-admin lab labels local localhost logging logs main management master metrics minikube monitor \
    monitoring name namespace net network node nodes ops org platform pod pods prod production proxy public qa queue registry secret security \
    server service services shared spec stage staging state status storage svc system test testing tools type users volume web worker ";

/// Pseudonyms for workloads, in alphabetical order.
const PLANTS: &str = "acacia alder almond aspen bamboo beech birch cedar cherry clover cypress elder fern hazel holly juniper larch laurel linden \
    magnolia maple myrtle olive poplar quince rowan spruce sycamore thistle walnut willow yarrow";

/// Assigns pseudonyms and remembers them.
#[derive(Clone, Debug, Default)]
pub struct Aliases {
    hide: HideOptions,
    /// The index in `all` of each name.
    names: BTreeMap<String, usize>,
    /// The names that are also those of fields. As a key, they stay.
    keys: Vec<String>,
    /// See [`Names::kept`].
    kept: Vec<String>,
    addresses: Addresses,
    all: Vec<Replacement>,
}

impl Aliases {
    /// Gives every name its pseudonym.
    pub fn new(hide: HideOptions, names: Names) -> Self {
        let mut it = Self { hide, kept: names.kept, ..Self::default() };
        if hide.registries {
            it.assign(names.registries, AliasKind::Registry, "registry-", ".example");
        }
        if hide.hosts {
            it.assign(names.nodes, AliasKind::Host, "node-", "");
            let first = it.all.len();
            it.assign(names.hosts.clone(), AliasKind::Host, "host-", ".example");
            it.keep_subdomains(first, &names.hosts);
            let parts = names.contexts.iter().flat_map(|context| context.split(|c| !word(c)));
            it.assign(parts.map(str::to_owned).collect(), AliasKind::Host, "context-", "");
        }
        if hide.namespaces {
            it.assign(names.namespaces, AliasKind::Namespace, "ns-", "");
            it.keep_namespace_order(&names.namespace_order);
        }
        if hide.addresses {
            let mut known: Vec<_> = names.addresses.iter().filter_map(|it| it.parse::<core::net::Ipv4Addr>().ok()).collect();
            known.order();
            for address in known {
                it.addresses.alias(&address.to_string(), None);
            }
        }
        it
    }

    /// Keeps a name wherever it is the key of a field, as that of a namespace `message` would be.
    pub fn keep_keys(&mut self, is_field: fn(&str) -> bool) {
        self.keys = self.names.keys().filter(|name| is_field(name)).cloned().collect();
    }

    /// Numbers the names in sorted order, so that sorted lists stay sorted.
    fn assign(&mut self, mut names: Vec<String>, kind: AliasKind, before: &str, after: &str) {
        names.retain(|name| name.len() > 1 && !COMMON.contains(&format!(" {name} ")) && !self.names.contains_key(name));
        names.order();
        names.dedup();
        let width = names.len().to_string().len();
        for (at, name) in names.into_iter().enumerate() {
            let is = format!("{before}{:0width$}{after}", at + 1);
            // `cp-1.example.com` is `cp-1` in a prompt, but `redis` alone is not `redis.example.com`.
            if let Some((short, _)) = name.split_once('.')
                && kind != AliasKind::Namespace
                && short.len() > 3
                && (before == "node-" || !short.bytes().all(|it| it.is_ascii_alphabetic()) && !self.kept.iter().any(|kept| kept == short))
                && !COMMON.contains(&format!(" {short} "))
            {
                self.names.entry(short.to_owned()).or_insert(self.all.len());
            }
            self.names.entry(name.clone()).or_insert(self.all.len());
            self.all.push(Replacement { kind, was: name, is, count: 0 });
        }
    }

    /// Puts the pseudonym of a host below that of its domain, so that a wildcard still matches it. `first` is the index of the first host.
    fn keep_subdomains(&mut self, first: usize, hosts: &[String]) {
        let listed: BTreeSet<&str> = hosts.iter().map(String::as_str).collect();
        let mut indices: Vec<usize> = (first..self.all.len()).collect();
        indices.order_by_key(|at| self.all.get(*at).map(|it| it.was.len()));
        for at in indices {
            let Some(Replacement { was, is, .. }) = self.all.get(at) else { continue };
            let domains = was.match_indices('.').filter_map(|(dot, _)| was.get(dot + 1..));
            let Some((depth, domain)) = (1..).zip(domains).find(|(_, domain)| listed.contains(domain)) else { continue };
            let of_domain = self.names.get(domain).and_then(|at| self.all.get(*at)).map_or(domain, |it| &it.is);
            let pseudonym = is.trim_end_matches("example").repeat(depth) + of_domain;
            if let Some(it) = self.all.get_mut(at) {
                it.is = pseudonym;
            }
        }
    }

    /// Gives `archive` a pseudonym that still sorts before `kube-system`.
    fn keep_namespace_order(&mut self, namespaces: &[String]) {
        let kept: Vec<&str> = namespaces.iter().map(String::as_str).filter(|name| !self.names.contains_key(*name)).collect();
        let place = |name: &str| kept.iter().filter(|other| **other < name).count();
        for it in self.all.iter_mut().filter(|it| it.kind == AliasKind::Namespace && place(&it.is) != place(&it.was)) {
            let mut candidates = ('a'..='z').map(|letter| it.is.replacen('n', &letter.to_string(), 1));
            if let Some(pseudonym) = candidates.find(|candidate| place(candidate) == place(&it.was)) {
                it.is = pseudonym;
            }
        }
    }

    /// Assigns readable pseudonyms to workloads, except those with generic names. Names derived from them change too.
    pub fn workloads(&mut self, mut names: Vec<String>) {
        names.retain(|name| name.len() > 2 && !COMMON.contains(&format!(" {name} ")) && !self.names.contains_key(name));
        names.order();
        names.dedup();
        let plants: Vec<&str> = PLANTS.split(' ').collect();
        // With more names than plants, each plant is used several times: `cedar`, `cedar-2`.
        let each = names.len().div_ceil(plants.len()).max(1);
        for (at, name) in names.into_iter().enumerate() {
            let plant = plants.get(at / each).copied().unwrap_or_default();
            let is = if at % each == 0 { plant.to_owned() } else { format!("{plant}-{}", at % each + 1) };
            self.names.entry(name.clone()).or_insert(self.all.len());
            self.all.push(Replacement { kind: AliasKind::Workload, was: name, is, count: 0 });
        }
    }

    /// Replaces the names and addresses in a text. Table columns stay aligned if the gaps are wide enough.
    pub fn text(&mut self, text: &str) -> String {
        let text = self.replace_in_camel_case(text);
        let mut out = String::with_capacity(text.len());
        let mut rest = text.as_ref();
        // How much longer the current line has become; negative if it is shorter.
        let mut moved = 0isize;
        while let Some(first) = rest.chars().next() {
            let blanks = rest.len() - rest.trim_start_matches(' ').len();
            if blanks > 1 && moved != 0 {
                let room = isize::try_from(blanks).unwrap_or(isize::MAX);
                let wanted = (room - moved).max(2);
                moved -= room - wanted;
                (0..wanted).for_each(|_| out.push(' '));
                rest = rest.get(blanks..).unwrap_or_default();
                continue;
            }
            let word = if word(first) { rest.len() - rest.trim_start_matches(word).len() } else { first.len_utf8() };
            let (now, later) = rest.split_at_checked(word).unwrap_or((rest, ""));
            let before = out.len();
            if first == '\n' {
                moved = 0;
                out.push(first);
            } else if now.len() < 2 || self.is_key(now, later) {
                out.push_str(now);
            } else {
                self.word(now, later, &mut out);
            }
            moved += isize::try_from(out.len()).unwrap_or(0) - isize::try_from(before + now.len()).unwrap_or(0);
            rest = later;
        }
        out
    }

    fn is_key(&self, word: &str, later: &str) -> bool {
        let key = word.strip_suffix(':').or_else(|| later.starts_with("\":").then_some(word));
        key.is_some_and(|key| self.keys.iter().any(|field| field == key))
    }

    /// What was replaced so far, the most frequent first.
    pub fn replaced(&self) -> Vec<Replacement> {
        let mut all: Vec<Replacement> = self.all.iter().filter(|it| it.count > 0).cloned().collect();
        all.order_by_key(|it| std::cmp::Reverse(it.count));
        all
    }

    /// Appends a word, with the names and addresses inside it replaced.
    fn word(&mut self, word: &str, later: &str, out: &mut String) {
        let ends = |at: usize| word.as_bytes().get(at).is_none_or(|it| !it.is_ascii_alphanumeric());
        let mut from = 0;
        while from < word.len() {
            let begins = from == 0 || ends(from - 1);
            let known = if begins { self.address(word, from, later).or_else(|| self.name(word, from, &ends)) } else { None };
            if let Some((to, at)) = known
                && let Some(it) = self.all.get_mut(at)
            {
                it.count += 1;
                out.push_str(&it.is);
                from = to;
                continue;
            }
            let next = (from + 1..word.len()).find(|at| ends(*at - 1) && !ends(*at)).unwrap_or(word.len());
            out.push_str(word.get(from..next).unwrap_or_default());
            from = next;
        }
    }

    /// The end and the index of the longest known name at `from`.
    fn name(&self, word: &str, from: usize, ends: &dyn Fn(usize) -> bool) -> Option<(usize, usize)> {
        (from + 1..=word.len()).rev().filter(|to| ends(*to)).find_map(|to| Some((to, *self.names.get(word.get(from..to)?)?)))
    }

    /// The end and the index of the address at `from`: `10.0.0.1` in `10.0.0.1:6443`, or all of `2001:db8::1`.
    fn address(&mut self, word: &str, from: usize, later: &str) -> Option<(usize, usize)> {
        let rest = word.get(from..).filter(|_| self.hide.addresses)?;
        let run = |part: fn(&u8) -> bool| rest.get(..rest.bytes().take_while(part).count()).unwrap_or_default().trim_end_matches('.');
        let dotted = run(|it| it.is_ascii_digit() || *it == b'.');
        let address =
            if dotted.bytes().filter(|it| *it == b'.').count() == 3 { dotted } else { run(|it| it.is_ascii_hexdigit() || *it == b':') };
        let to = from + address.len();
        let whole = address.len() > 3
            && address.bytes().any(|it| it.is_ascii_digit())
            && !word.as_bytes().get(to).is_some_and(u8::is_ascii_alphanumeric);
        // The prefix length of a CIDR range: `/16`.
        let bits = later
            .strip_prefix('/')
            .filter(|_| to == word.len())
            .map(|it| it.split(|c: char| !c.is_ascii_digit()).next().unwrap_or_default());
        let bits = bits.and_then(|bits| bits.parse().ok()).filter(|bits| *bits <= 32);
        let is = self.addresses.alias(whole.then_some(address)?, bits)?;
        let next = self.all.len();
        let at = *self.names.entry(address.to_owned()).or_insert(next);
        if at == next {
            self.all.push(Replacement { kind: AliasKind::Address, was: address.to_owned(), is, count: 0 });
        }
        Some((to, at))
    }
}

fn word(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | ':')
}
