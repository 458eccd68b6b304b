//! The commands for a finding from the catalogue. Those that cannot work for the message's source, or while the API server is down, are
//! left out.

use porthole_base::template::{fill, slots};
use porthole_catalogue::chain::Chain;
use porthole_catalogue::entry::{Command as Template, Entry};
use porthole_catalogue::schema::Speaker;
use porthole_model::object_ref::NODE;
use porthole_model::statement::Carrier;

use crate::command::{Call, Program};
use crate::prelude::*;
use crate::read::{Message, Record};
use crate::result::finding::Place;
use crate::texts::advise_steps as texts;

const STATIC_PODS: [&str; 4] = ["etcd-", "kube-apiserver-", "kube-controller-manager-", "kube-scheduler-"];

/// Products that also run without their operator: the operator's kinds, and the names that show it.
const OPTIONAL_OPERATORS: [(&[&str], &[&str]); 3] = [
    (&["alertmanagers", "prometheuses", "servicemonitors", "podmonitors"], &["prometheus-operator", "kube-prom", "serviceMonitor/"]),
    (&["kafkaconnects", "kafkas"], &["strimzi"]),
    (&["cephclusters", "cephblockpools"], &["rook"]),
];

/// What the commands of a finding are about.
pub(super) struct Advice<'a> {
    pub cluster: &'a Cluster,
    pub message: &'a Message<'a>,
    pub subject: &'a ObjectRef,
    /// The value of a slot.
    pub value: &'a dyn Fn(&str) -> Option<String>,
}

impl Advice<'_> {
    /// The commands of the wrapper, which knows the context, then those of the cause.
    pub(super) fn steps(&self, chain: &Chain) -> Vec<Suggestion> {
        // The commands of a generic cause look at applications, not at the component that failed.
        let is_replaced = |cause: &Entry| cause.is_generic() && chain.outer.entry.is_about_cluster() && chain.outer.entry.covers(cause);
        let inner = chain.inner.iter().filter(|cause| !is_replaced(cause.entry));
        let entries = std::iter::once(&chain.outer).chain(inner).map(|meaning| meaning.entry);
        let commands = entries.flat_map(|entry| entry.next.iter().filter(move |command| self.fits(chain, entry, command)));
        let step =
            |command: &Template| if lacks_name(command.run, self.subject) { Some(find_name(self.subject)) } else { self.filled(command) };
        let mut steps: Vec<Suggestion> = Vec::new();
        for step in commands.filter_map(step).chain(self.for_silent_api_server(chain)) {
            if steps.iter().all(|have| have.command != step.command) {
                steps.push(step);
            }
        }
        if steps.is_empty() && chain.cause().entry.is_generic() && !is_replaced(chain.cause().entry) {
            steps.extend(ask_speaker(self.message, self.subject));
        }
        steps
    }

    fn fits(&self, chain: &Chain, entry: &Entry, command: &Template) -> bool {
        let is_outside_pods = self.subject.kind != Kind::Pod
            && match self.message.speaker {
                Some(Speaker::Node) => self.message.statement.carrier == Carrier::Log,
                Some(Speaker::Installer | Speaker::Tool) => true,
                _ => false,
            };
        let needs_pod = slots(command.run).any(|(name, _)| name == "pod" || name == "object" && self.subject.kind == Kind::Cluster);
        let asks_server = |call: &Call| call.program() == Program::Kubectl && call.verb() != Some("config");
        let calls_api = !command.on_node && Command::parse(command.run).first().is_some_and(asks_server);
        // The commands of a generic cause are written for a program in a pod.
        let is_for_pods = needs_pod || calls_api && entry.is_generic() && self.message.statement.carrier == Carrier::Log;
        !(is_outside_pods && is_for_pods || calls_api && self.is_api_server_silent(chain) || self.lacks_operator(command.run))
    }

    /// Whether a command lists a kind of an operator of which the text shows no sign.
    fn lacks_operator(&self, command: &str) -> bool {
        let is_listed = |kind: &&str| command.split([' ', ',']).any(|word| word == *kind);
        let Some((kinds, signs)) = OPTIONAL_OPERATORS.iter().find(|(kinds, _)| kinds.iter().any(is_listed)) else { return false };
        let shows = |text: &str| signs.iter().any(|sign| text.contains(sign));
        let has_object = kinds.iter().any(|kind| self.cluster.others_of(&Kind::parse(kind)).next().is_some());
        !(has_object || self.subject.kind.is_custom() || shows(self.message.statement.text) || self.cluster.names().any(shows))
    }

    /// Whether the message shows that the API server does not answer, and nothing in the text shows that kubectl works.
    fn is_api_server_silent(&self, chain: &Chain) -> bool {
        chain.has_tag(Tag::Unreachable)
            && chain.target.is_api_server
            && !matches!(self.message.speaker, Some(Speaker::Pod | Speaker::Controller))
            && self.message.statement.carrier != Carrier::Event
            && self.cluster.scope.listings.is_empty()
    }

    fn for_silent_api_server(&self, chain: &Chain) -> Vec<Suggestion> {
        let on_host = self.is_api_server_silent(chain) && self.message.speaker == Some(Speaker::Node);
        let Some(address) = chain.target.address.as_ref().filter(|_| on_host) else { return Vec::new() };
        let (node, url) = (self.node(), format!("https://{address}/livez"));
        let containers = say!(control_plane_node);
        vec![
            command!("curl -k --max-time 5 {url}", url).suggest_on(&node, say!(shows_address_responds)),
            command!("crictl ps -a --name 'kube-apiserver|etcd'").suggest_on(&node, containers),
        ]
    }

    fn filled(&self, command: &Template) -> Option<Suggestion> {
        // A command for all namespaces searches for the object.
        let is_needed =
            !command.run.contains("{all}") && (self.subject.kind == Kind::Cluster || self.subject.kind.namespaced() != Some(false));
        let stated = || self.message.statement.stated_namespace(self.message.origin).filter(|_| is_needed).map(str::to_owned);
        let subject = ObjectRef { namespace: self.subject.namespace.clone().or_else(stated), ..self.subject.clone() };
        let run = filled(command.run, &subject, self.value)?;
        let purpose = if command.en.is_empty() { purpose(&run) } else { Wording::of_templates([command.en, command.zh], &|_| None) };
        let place = if command.on_node { Place::Node((self.value)("node").unwrap_or_else(|| self.node())) } else { Place::Kubectl };
        Some(run.suggest_at(place, purpose))
    }

    fn node(&self) -> String {
        let of_pod = || Some(self.cluster.pods.get(self.subject)?.node.as_ref()?.value.clone());
        let of_prompt = || self.message.origin?.host.clone();
        let own = (self.subject.kind == Kind::Node).then_some(self.subject.name.clone());
        // The kubelet appends the name of its node to that of a static pod.
        let of_name = || {
            STATIC_PODS
                .iter()
                .find_map(|it| self.subject.name.strip_prefix(it))
                .filter(|_| self.subject.namespace.as_deref() == Some("kube-system"))
                .map(str::to_owned)
        };
        own.or_else(of_pod).or_else(of_name).or_else(of_prompt).unwrap_or_else(|| NODE.to_owned())
    }
}

/// A command with its values filled in, each quoted as one shell word; `None` if a value is unknown.
pub(super) fn filled(run: &str, subject: &ObjectRef, value_of: &dyn Fn(&str) -> Option<String>) -> Option<Command> {
    let is_missing = |(slot, has_default): (&str, bool)| match slot {
        // Lists of other programs have no API kind, and a description may be cut off above its name.
        "object" => subject.kind.name().contains(' ') || subject.name.is_empty(),
        "pod" | "in" | "all" => false,
        _ => !has_default && value_of(slot).is_none(),
    };
    if slots(run).any(is_missing) {
        return None;
    }
    let of = namespace_flag(subject);
    let words = |slot: &str| match slot {
        "object" => Some(command!("{kind} {name}{of}", kind = subject.kind.name().to_lowercase(), name = subject.name, of)),
        "pod" => Some(command!("{name}{of}", name = subject.name, of)),
        "all" if subject.namespace.is_none() => Some(command!(" -A")),
        "in" | "all" => Some(of.clone()),
        _ => value_of(slot).map(|value| command!("{value}", value)),
    };
    Some(Command::parse(&fill(run, &|slot| words(slot).map(|it| it.render()))))
}

/// Whether a command is about a pod or an object that the text does not name.
pub(super) fn lacks_name(run: &str, subject: &ObjectRef) -> bool {
    slots(run).any(|(slot, _)| match slot {
        "object" => subject.kind == Kind::Cluster || subject.kind.name().is_empty() || subject.is_stand_in(),
        "pod" => subject.kind != Kind::Pod || subject.is_stand_in(),
        _ => false,
    })
}

/// The list in which the user finds an object that the text does not name.
pub(crate) fn find_name(subject: &ObjectRef) -> Suggestion {
    let scope = if subject.namespace.is_some() { namespace_flag(subject) } else { command!(" -A") };
    if subject.is_stand_in() && !matches!(subject.kind, Kind::Pod | Kind::Other(_)) {
        let scope = if subject.kind.namespaced() == Some(false) { Command::default() } else { scope };
        let list = command!("kubectl get {kind}{scope}", kind = subject.kind.plural(), scope);
        return list.suggest(say!(shows_name_object));
    }
    command!("kubectl get pods{scope} -o wide", scope).suggest(say!(shows_pod_affected))
}

/// The command that shows more output from the source of a message; `None` if the text already has all of it.
pub(crate) fn ask_speaker(message: &Message<'_>, subject: &ObjectRef) -> Option<Suggestion> {
    let describe = |kind: &str| {
        command!("kubectl describe {kind} {name}{of}", kind, name = subject.name, of = namespace_flag(subject)).suggest(Wording::Empty)
    };
    let unit = message.statement.program.filter(|it| !matches!(*it, "kernel" | "systemd"));
    match (&subject.kind, message.speaker, message.statement.carrier) {
        (Kind::Node | Kind::Cluster, Some(Speaker::Node), Carrier::Log) => {
            let filter = unit.map_or_else(|| command!("-p warning"), |unit| command!("-u {unit}", unit));
            let node = if subject.kind == Kind::Node { &subject.name } else { NODE };
            Some(command!("journalctl {filter} -n 100 --no-pager", filter).suggest_on(node, say!(shows_earlier_errors)))
        }
        (Kind::Cluster, Some(Speaker::Tool | Speaker::Installer), _) | (Kind::Cluster, _, Carrier::Answer) => None,
        // A line without a time may come from any tool, on any machine.
        (Kind::Cluster, None, Carrier::Log) if !is_from_cluster(message) => None,
        (Kind::Cluster, ..) => Some(command!("kubectl get pods -A -o wide").suggest(say!(shows_pods_failing))),
        // There may be no cluster to ask yet.
        (Kind::Node, Some(Speaker::Installer), _) => None,
        _ if subject.is_stand_in() => Some(find_name(subject)),
        (Kind::Pod, ..) => Some(describe("pod")),
        // Lists of other programs have no API kind.
        (kind, ..) if kind.name().is_empty() || kind.name().contains(' ') => None,
        (kind, ..) => Some(describe(kind.plural())),
    }
}

fn is_from_cluster(message: &Message<'_>) -> bool {
    let text = message.statement.text.to_ascii_lowercase();
    matches!(message.record, Record::Log(fact) if fact.last.is_some())
        || text.split(|c: char| !c.is_ascii_alphabetic()).any(|word| matches!(word, "pod" | "pods" | "container" | "namespace" | "svc"))
}

/// What to look for in the output of a command, if the entry does not say. Most commands need no caption.
fn purpose(command: &Command) -> Wording {
    let has = |word: &str| command.words().any(|it| it == word);
    if has("logs") && has("--previous") {
        say!(last_log_lines)
    } else if has("describe") && (has("secret") || has("secrets")) {
        say!(shows_key_names)
    } else {
        Wording::Empty
    }
}
