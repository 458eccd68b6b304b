//! Output that ends while its command is still waiting. A hang has no error message, so only the end of the text shows it.
//!
//! ```text
//! client.go:779: [debug] migrate: Jobs active: 1, jobs failed: 0, jobs succeeded: 0
//! ^C
//! ```

use porthole_base::kind::Kind;
use porthole_base::phrase;

use crate::ingest::window::{AHEAD, Lookahead};
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::formats::foreign::http::interrupted_request;
use crate::parse::formats::rollout::deleted;
use crate::parse::formats::sentence::sentence_meaning;
use crate::parse::record::{Level, LogLine, LogOf, Record};
use crate::parse::stated::Stated;

pub(crate) const FORMAT: Unfinished = Unfinished;

pub(crate) struct Unfinished;

/// Programs that deploy something and wait for it. A server that waits for connections is fine.
const TOOLS: &[&str] = &[
    "helm",
    "helmfile",
    "skaffold",
    "flux",
    "argocd",
    "istioctl",
    "linkerd",
    "cilium",
    "kapp",
    "velero",
    "terraform",
    "tofu",
    "pulumi",
    "eksctl",
    "kubeadm",
    "kind",
    "k3d",
    "minikube",
    "clusterctl",
    "talosctl",
    "operator-sdk",
];
/// Words that show such a tool without its command.
const MARKS: [&str; 5] = [": [debug] ", "[wait-control-plane] ", "[kubelet-start] ", "[kubelet-check] ", "[api-check] "];
/// Words before the name of what a tool waits for.
const WAITS: [&str; 5] = ["waiting for ", "waiting on ", "waiting until ", "watching for changes to ", "beginning wait for "];

/// What an output waits for.
struct Wait {
    /// The awaited thing, in the tool's words.
    what: String,
    /// `job/migrate`, if it is an object of a known kind.
    object: Option<String>,
    namespace: Option<String>,
}

impl Wait {
    /// `path` is `namespace/name`, or only the name.
    fn for_object(kind: &str, path: &str) -> Option<Self> {
        let path = path.trim_matches(['"', '.', ',', ':']);
        let (namespace, name) = path.split_once('/').map_or((None, path), |(namespace, name)| (Some(namespace.to_owned()), name));
        let kind = Some(Kind::parse(kind)).filter(|it| !matches!(it, Kind::Other(_)) && !name.is_empty())?;
        Some(Self { what: format!("{} {name}", kind.name()), object: Some(format!("{}/{name}", kind.plural())), namespace })
    }
}

/// Whether the user pressed Ctrl+C after the line at an index, before anything else was printed. Cleaning leaves a blank line.
fn is_interrupted(look: Lookahead<'_>, at: usize) -> bool {
    let mut blank = (at + 1..look.len()).take_while(|at| look.text(*at).trim().is_empty());
    blank.any(|at| look.as_it_stands(at).contains("^C"))
}

/// The number of lines of a `kubectl delete` that was interrupted.
fn interrupted_deletion(look: Lookahead<'_>, context: &Context) -> Option<usize> {
    let may_delete = matches!(context.asked.verb.as_str(), "delete" | "") && context.typed.command.option("wait") != Some("false");
    let lines =
        (0..look.len()).take_while(|at| may_delete && look.text(*at).contains(" deleted") && deleted(look.text(*at)).is_some()).count();
    is_interrupted(look, lines.checked_sub(1)?).then_some(lines)
}

/// A request that was interrupted at the first line ahead.
fn unanswered(look: Lookahead<'_>, context: &Context) -> Option<Stated> {
    let fault = interrupted_request(context, look.text(0))?;
    (look.as_it_stands(0).trim_end().ends_with("^C") || is_interrupted(look, 0)).then_some(fault)
}

/// The wait in which an output ends, and the number of lines in which the tool repeats it.
fn wait(look: Lookahead<'_>, context: &Context) -> Option<(Wait, usize)> {
    if look.len() >= AHEAD || context.asked.verb == "logs" {
        return None;
    }
    let in_line = |at: usize| {
        let text = look.text(at).trim();
        let is_tool =
            TOOLS.contains(&context.typed.command.program.as_str()) || MARKS.iter().any(|it| text.contains(it)) || is_interrupted(look, at);
        let found = of_helm(text).or_else(|| of_terraform(text)).or_else(|| is_tool.then(|| in_words(text))?)?;
        sentence_meaning(text).is_none().then_some(found)
    };
    let waits: Vec<Wait> = (0..look.len()).map_while(in_line).collect();
    let lines = waits.len();
    let clearest = waits.into_iter().max_by_key(|it| it.object.is_some())?;
    (lines..look.len()).all(|at| look.text(at).trim().is_empty()).then_some((clearest, lines))
}

/// Source: helm/helm, `pkg/kube/client.go` and `pkg/kube/ready.go`.
fn of_helm(text: &str) -> Option<Wait> {
    let (_, message) = text.split_once("[debug] ")?;
    if let Some((name, _)) = message.split_once(": Jobs active: ") {
        return Wait::for_object("job", name);
    }
    if let Some((kind, rest)) = [" is not ready: ", " is not completed: ", " is not bound: "].iter().find_map(|it| message.split_once(it)) {
        return Wait::for_object(kind, rest.split(' ').next()?);
    }
    match message.split(' ').collect::<Vec<_>>().as_slice() {
        ["Pod", name, "pending" | "running"] => Wait::for_object("pod", name),
        ["Service", "does", "not", "have", .., path] => Wait::for_object("service", path),
        ["Add/Modify", "event", "for", name, _] => {
            Some(Wait { what: name.trim_end_matches(':').to_owned(), object: None, namespace: None })
        }
        _ => None,
    }
}

/// `helm_release.web: Still creating... [9m50s elapsed]`
fn of_terraform(text: &str) -> Option<Wait> {
    let (resource, _) = text.split_once(": Still ").filter(|_| text.ends_with(" elapsed]"))?;
    Some(Wait { what: resource.to_owned(), object: None, namespace: None })
}

/// `Waiting for Deployment/mesh/gateway`, `Watching for changes to Job migrate with timeout of 5m0s`
fn in_words(text: &str) -> Option<Wait> {
    let lower = text.to_ascii_lowercase();
    let what = WAITS.iter().find_map(|words| text.get(lower.find(words)? + words.len()..))?;
    let what =
        [" with timeout", ". ", "...", " ("].iter().fold(what, |what, end| what.split(end).next().unwrap_or(what)).trim_end_matches('.');
    // Helm 4 logs the object in fields.
    let field = |key: &str| what.split(' ').find_map(|word| word.strip_prefix(key));
    let mut words = what.split(' ');
    let first = words.next()?;
    let named = || Some((first, words.next()?)).filter(|(kind, name)| kind.starts_with(char::is_uppercase) || name.starts_with('"'));
    let object = field("kind=").zip(field("name=")).or_else(|| first.split_once('/')).or_else(named);
    let object = object.and_then(|(kind, path)| Wait::for_object(kind, path));
    Some(object.unwrap_or_else(|| Wait { what: what.to_owned(), object: None, namespace: None })).filter(|it| !it.what.is_empty())
}

/// The namespace in the command of any tool.
fn typed_namespace(context: &Context) -> Option<&str> {
    context.namespace().or_else(|| context.typed.command.option("namespace"))
}

impl Format for Unfinished {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        wait(look, context).is_some() || interrupted_deletion(look, context).is_some() || unanswered(look, context).is_some()
    }

    fn open(&self, _look: Lookahead<'_>, context: &Context) -> Opened {
        Opened::Lines(Box::new(End { context: context.clone(), is_read: false }))
    }
}

struct End {
    context: Context,
    is_read: bool,
}

impl End {
    /// kubectl prints every object first and then waits for all of them. These kinds usually have finalizers.
    fn emit_deletion(&self, look: Lookahead<'_>, lines: usize, sink: &mut dyn Sink) {
        let objects = || (0..lines).filter_map(|at| Some((deleted(look.text(at))?, at)));
        for ((kind, name), at) in objects() {
            let of = LogOf { namespace: self.context.namespace(), name: Some(name), program: Some(kind) };
            let (message, span) = (look.text(at).trim_end(), look.span(at));
            sink.record(Record::Log(LogLine { of, signature: "object-deleted", level: Level::Info, at: None, message, span }));
        }
        let has_finalizers = |kind: &str| {
            let is_custom = kind.contains('.') && !kind.ends_with(".k8s.io") && matches!(Kind::parse(kind), Kind::Other(_));
            is_custom || ["customresourcedefinition", "namespace", "persistentvolume"].iter().any(|it| kind.starts_with(it))
        };
        let Some(((kind, name), at)) = objects().max_by_key(|((kind, _), _)| has_finalizers(kind)) else { return };
        let values = [("type", kind), ("item", name), ("place", self.context.namespace().unwrap_or_default())];
        Stated::new("deletion-interrupted", &values).emit(LogOf::default(), Level::Unknown, look.text(at), look.span(at), sink);
    }
}

impl Reading for End {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        if std::mem::replace(&mut self.is_read, true) {
            return 0;
        }
        if let Some(lines) = interrupted_deletion(look, &self.context) {
            self.emit_deletion(look, lines, sink);
            return lines;
        }
        if let Some(fault) = unanswered(look, &self.context) {
            fault.emit(LogOf::default(), Level::Error, look.as_it_stands(0), look.span(0), sink);
            return 1;
        }
        let Some((Wait { what, object, namespace }, lines)) = wait(look, &self.context) else { return 1 };
        let namespace = namespace.as_deref().or_else(|| typed_namespace(&self.context)).filter(|_| object.is_some());
        let of = LogOf { namespace, name: object.as_deref(), program: None };
        let values = [("what", what.as_str()), ("awaited", object.as_deref().unwrap_or_default())];
        Stated::new("output-ends-in-wait", &values).emit(of, Level::Unknown, look.text(lines - 1), look.span(lines - 1), sink);
        lines
    }

    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        Part::new("log", 1, phrase!("the last output of an unfinished command", "未完成命令的最后输出"))
    }
}
