//! The commands for a finding from the catalogue. Those that cannot work for the message's source, or while the API server is down, are
//! left out.

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::catalogue::chain::Chain;
use crate::catalogue::entry::{Command as Template, Entry, fill_slots, slots};
use crate::catalogue::schema::{Speaker, Tag};
use crate::diagnose::command::{Call, Command, Program, command, namespace_flag};
use crate::diagnose::finding::{Place, Step};
use crate::diagnose::read::Message;
use crate::model::cluster::Cluster;
use crate::model::object_ref::ObjectRef;
use crate::model::statement::Carrier;
use crate::phrase;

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
    pub(super) fn steps(&self, chain: &Chain) -> Vec<Step> {
        let entries = std::iter::once(&chain.outer).chain(&chain.inner).map(|meaning| meaning.entry);
        let commands = entries.flat_map(|entry| entry.next.iter().filter(move |command| self.fits(chain, entry, command)));
        let mut steps: Vec<Step> = Vec::new();
        for step in commands.filter_map(|command| self.step(command)).chain(self.for_silent_api_server(chain)) {
            if steps.iter().all(|have| have.command != step.command) {
                steps.push(step);
            }
        }
        if steps.is_empty() && chain.cause().entry.is_generic() {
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
        !(is_outside_pods && is_for_pods || calls_api && self.is_api_server_silent(chain))
    }

    /// Whether the message shows that the API server does not answer, and nothing in the text shows that kubectl works.
    fn is_api_server_silent(&self, chain: &Chain) -> bool {
        chain.has_tag(Tag::Unreachable)
            && chain.target.is_api_server
            && !matches!(self.message.speaker, Some(Speaker::Pod | Speaker::Controller))
            && self.message.statement.carrier != Carrier::Event
            && self.cluster.scope.listings.is_empty()
    }

    fn for_silent_api_server(&self, chain: &Chain) -> Vec<Step> {
        let on_host = self.is_api_server_silent(chain) && self.message.speaker == Some(Speaker::Node);
        let Some(address) = chain.target.address.as_ref().filter(|_| on_host) else { return Vec::new() };
        let (node, url) = (self.node(), format!("https://{address}/livez"));
        let containers = phrase!("on a control-plane node: which of the two has exited", "在控制平面节点上：两者中哪个已退出");
        vec![
            command!("curl -k --max-time 5 {url}", url).step_on(&node, phrase!("whether that address responds", "该地址是否有应答")),
            command!("crictl ps -a --name 'kube-apiserver|etcd'").step_on(&node, containers),
        ]
    }

    /// A command with its values filled in, each quoted as one shell word; `None` if a value is unknown.
    fn step(&self, command: &Template) -> Option<Step> {
        let subject = self.subject;
        let known = subject.kind != Kind::Cluster && !subject.kind.name().is_empty();
        let is_missing = |(slot, has_default): (&str, bool)| match slot {
            // Lists of other programs have no API kind, and a description may be cut off above its name.
            "object" => subject.kind.name().contains(' ') || subject.name.is_empty(),
            "pod" | "in" | "all" => false,
            _ => !has_default && (self.value)(slot).is_none(),
        };
        if slots(command.run).any(is_missing) {
            return None;
        }
        let of = namespace_flag(subject);
        let words = |slot: &str| match slot {
            "object" if known => Some(command!("{kind} {name}{of}", kind = subject.kind.name().to_lowercase(), name = subject.name, of)),
            "object" => Some(command!("pod POD")),
            "pod" if subject.kind == Kind::Pod => Some(command!("{name}{of}", name = subject.name, of)),
            "pod" => Some(command!("POD")),
            "all" if subject.namespace.is_none() => Some(command!(" -A")),
            "in" | "all" => Some(of.clone()),
            _ => (self.value)(slot).map(|value| command!("{value}", value)),
        };
        let run = Command::parse(&fill_slots(command.run, &|slot| words(slot).map(|it| it.render())));
        let purpose = if command.en.is_empty() { purpose(&run) } else { Phrase { en: command.en.to_owned(), zh: command.zh.to_owned() } };
        let place = if command.on_node { Place::Node((self.value)("node").unwrap_or_else(|| self.node())) } else { Place::Kubectl };
        Some(run.step_at(place, purpose))
    }

    fn node(&self) -> String {
        let of_pod = || Some(self.cluster.pods.get(self.subject)?.node.as_ref()?.value.clone());
        let of_prompt = || self.message.origin?.host.clone();
        let own = Some(self.subject.name.clone()).filter(|_| self.subject.kind == Kind::Node);
        own.or_else(of_pod).or_else(of_prompt).unwrap_or_else(|| "NODE".to_owned())
    }
}

/// The command that shows more output from the source of a message; `None` if the text already has all of it.
pub(super) fn ask_speaker(message: &Message<'_>, subject: &ObjectRef) -> Option<Step> {
    let state = || phrase!("status and recent events", "状态和最近的事件");
    let describe =
        |kind: &str| command!("kubectl describe {kind} {name}{of}", kind, name = subject.name, of = namespace_flag(subject)).step(state());
    let unit = message.statement.program.filter(|it| !matches!(*it, "kernel" | "systemd"));
    match (&subject.kind, message.speaker, message.statement.carrier) {
        (Kind::Node | Kind::Cluster, Some(Speaker::Node), Carrier::Log) => {
            let filter = unit.map_or_else(|| command!("-p warning"), |unit| command!("-u {unit}", unit));
            let node = if subject.kind == Kind::Node { &subject.name } else { "NODE" };
            Some(command!("journalctl {filter} -n 100 --no-pager", filter).step_on(node, phrase!("earlier errors", "在它之前的错误")))
        }
        (Kind::Cluster, Some(Speaker::Tool | Speaker::Installer), _) | (Kind::Cluster, _, Carrier::Answer) => None,
        (Kind::Cluster, ..) => Some(command!("kubectl get pods -A -o wide").step(phrase!("which pods are failing", "哪些 Pod 有问题"))),
        // There may be no cluster to ask yet.
        (Kind::Node, Some(Speaker::Installer), _) => None,
        (Kind::Pod, ..) => Some(describe("pod")),
        // Lists of other programs have no API kind.
        (kind, ..) if kind.name().is_empty() || kind.name().contains(' ') => None,
        (kind, ..) => Some(describe(kind.plural())),
    }
}

/// The purpose of a command, if the entry does not give one.
fn purpose(command: &Command) -> Phrase {
    let has = |word: &str| command.words().any(|it| it == word);
    let after = |word: &str, nth: usize| command.words().skip_while(|it| *it != word).nth(nth).unwrap_or_default();
    let getter = command.statements().flatten().map(Call::arguments).find(|words| words.contains(&"get")).unwrap_or_default();
    let name = getter.iter().skip_while(|it| **it != "get").nth(2);
    let named = name.is_some_and(|it| !it.starts_with('-')) || after("get", 1).contains('/');
    if has("logs") && has("--previous") {
        phrase!("the last log lines before the container exited", "容器退出前的最后几行日志")
    } else if has("logs") {
        phrase!("errors in the log", "日志中的错误")
    } else if has("describe") {
        phrase!("status and recent events", "状态和最近的事件")
    } else if after("get", 1).starts_with("events") {
        phrase!("related events", "相关事件")
    } else if after("-o", 1) == "yaml" || after("-o", 1).starts_with("json") {
        phrase!("the full spec and status", "完整的定义和状态")
    } else if has("get") && named {
        phrase!("whether the object exists, and its status", "对象是否存在及其状态")
    } else if has("get") {
        phrase!("which objects exist, and their status", "现有对象及其状态")
    } else {
        phrase!("more details", "更多信息")
    }
}
