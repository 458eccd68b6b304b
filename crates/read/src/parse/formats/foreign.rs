//! Output of other programs in a paste. It is named but not read, except for some lines of kubeadm, etcdctl, crictl and docker, which are
//! treated like log lines.
//!
//! ```text
//! CONTAINER ID   IMAGE     COMMAND   CREATED         STATUS         PORTS   NAMES
//! 0a1b2c3d4e5f   web:1.2   "/web"    5 minutes ago   Up 4 minutes           web
//! ```

use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_catalogue::{Circumstances, find, look_up};

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, MatchCertainty, Opened, Part, Reading, Sink};
use crate::parse::formats::{
    any_matches, can_i, cluster_info, describe, health, inert, installer, json, log, rollout, server_message, table, unfinished, version,
    yaml,
};
use crate::parse::issue::Issue;
use crate::parse::log::level::reports_failure;
use crate::parse::log::said::truncate;
use crate::parse::objects::yaml_comments::count_filler;
use crate::parse::record::{Level, LogLine, LogOf, Record};
use crate::parse::stated::Stated;
use crate::parse::table::header::header;
use crate::parse::table::kinds::{identify, printed};
use crate::parse::unit::UnitReader;

pub(crate) mod crictl;
pub(crate) mod etcdctl;
pub(crate) mod helm;
pub(super) mod http;
mod inspection;
mod lookup;
pub(crate) mod machine;
pub(crate) mod sign;
mod status;

use crictl::Containers;
use etcdctl::Members;
use helm::Release;
use inspection::Inspection;
use lookup::Lookup;
use machine::Machine;
use sign::Sign;
use status::States;

pub(crate) const FORMAT: Foreign = Foreign;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Foreign;

/// Formats that end another program's output even without a blank line between. Formats recognised by single cells are not among them.
const OTHERS: &[&dyn Format] = &[
    &inert::FORMAT,
    &installer::FORMAT,
    &unfinished::FORMAT,
    &log::FORMAT,
    &json::FORMAT,
    &version::FORMAT,
    &health::FORMAT,
    &can_i::FORMAT,
    &rollout::FORMAT,
    &table::FORMAT,
    &describe::FORMAT,
    &server_message::FORMAT,
    &cluster_info::FORMAT,
];

impl Format for Foreign {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        helm::helm_table_kind(look).is_some()
            || sign(look, context).is_some()
            || is_status_table(look, context)
            || http::failed_status(context, look.text(0)).is_some()
            || Inspection::of(context).is_some_and(|inspection| inspection.begins(look.text(0)))
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        if let Some(kind) = helm::helm_table_kind(look) {
            return Opened::Lines(Box::new(helm::Related::new(kind, look, context)));
        }
        let sign = sign(look, context);
        if let Some((program, kind)) = sign.and_then(|it| Some((it.program, helm::what_is_listed(it.program, look.text(0))?))) {
            let program = program.split(' ').next().unwrap_or_default();
            return Opened::Lines(Box::new(helm::Related::list(kind, program, look, context)));
        }
        Opened::Lines(Box::new(Output {
            sign,
            context: context.clone(),
            first: None,
            manifest: None,
            containers: Containers::default(),
            inspection: Inspection::of(context),
            lookup: Lookup::default(),
            machine: Machine::default(),
            members: Members::default(),
            release: Release::new(sign.is_some_and(|it| it.program == "helm") && helm::is_dry_run(look, context)),
            units: UnitReader::default(),
            states: States::default(),
            emitted: 0,
        }))
    }
}

/// The signature of another program at the first line ahead. None if the user or the command says that this is kubectl's output.
fn sign(look: Lookahead<'_>, context: &Context) -> Option<Sign> {
    let sign = sign::find_sign(look)?;
    let command = &context.asked;
    let is_corrected = context.correction.as_ref().is_some_and(|correction| correction.resource.is_some());
    let below = context.command_seen && matches!(command.verb.as_str(), "get" | "describe" | "logs" | "events" | "top");
    // `helm list` starts with NAME like a kubectl table. Tables with known columns, and those of custom resources, are kubectl's.
    let table = header(look.text(0)).is_some_and(|it| {
        let columns: Vec<&str> = it.columns.iter().map(|column| column.name.as_str()).collect();
        !identify(&columns).is_empty() || command.resource().is_some_and(|name| printed().all(|table| table.resource != name))
    });
    (!is_corrected && !table && (sign.certain() || !below)).then_some(sign)
}

/// Whether a tool without a signature prints a table with a state.
fn is_status_table(look: Lookahead<'_>, context: &Context) -> bool {
    context.asked.is_foreign && status::is_header(look.text(0)) && !table::FORMAT.matches(look, context)
}

/// Output that is skipped.
struct Output {
    sign: Option<Sign>,
    context: Context,
    first: Option<Span>,
    /// The line of a listing next to which a missing manifest would be.
    manifest: Option<Span>,
    containers: Containers,
    inspection: Option<Inspection>,
    lookup: Lookup,
    machine: Machine,
    members: Members,
    release: Release,
    units: UnitReader,
    states: States,
    /// The number of records emitted.
    emitted: u32,
}

impl Output {
    /// The program as it was typed, if that differs: `podman ps` prints the same as `docker ps`.
    fn program(&self) -> &str {
        let of_sign = self.sign.map_or("", |sign| sign.program);
        self.context.asked.foreign_program().filter(|typed| !of_sign.starts_with(typed)).unwrap_or(of_sign)
    }

    /// Emits the meaning of a line, if it has one.
    fn emit_line(&mut self, text: &str, span: Span, sink: &mut dyn Sink) {
        let program = self.sign.map_or("", |sign| sign.program);
        if let Some(inspection) = &mut self.inspection {
            inspection.read(text, span, &self.context, sink);
        }
        // etcdctl's last line only sums up the lines above, which name the member.
        if program == "helm" && self.release.is_inert(text) || self.emitted > 0 && text.trim() == "Error: unhealthy cluster" {
            return;
        }
        if program == "nslookup" && self.lookup.holds(text, span) {
            return;
        }
        let message = match (program == "etcdctl").then(|| self.members.row(text, span)).flatten() {
            Some(etcdctl::Fault::Stated(fault)) => return self.emit_fault(fault, text, span, sink),
            Some(etcdctl::Fault::Message(message)) => Some(message),
            None => None,
        };
        let text = message.as_deref().unwrap_or(text);
        if program == "ls" && text.contains("kube-apiserver.yaml") {
            self.manifest = Some(span);
        }
        if let Some(fault) = self.machine.fault(program, text).or_else(|| http::failed_status(&self.context, text)) {
            return self.emit_fault(fault, text, span, sink);
        }
        let signal = match program.split(' ').next().unwrap_or_default() {
            "systemctl" => {
                self.units.status_line(text, span);
                None
            }
            "crictl" | "docker" => {
                if let Some(fault) = crictl::failing_container(text) {
                    return self.emit_fault(fault, text, span, sink);
                }
                self.containers.note(text, span);
                if let Some(pod) = self.containers.running_pod(text) {
                    sink.record(Record::RunningPod(pod, span));
                }
                self.containers.exits(text).map(|name| (name, "controlplane-container-exits"))
            }
            program @ ("kubeadm" | "etcdctl") if !text.contains("[WARNING") => {
                let signal =
                    look_up(text, Circumstances { program: Some(program), level: Level::Error, ..Circumstances::default() }).signal;
                // Errors that any program can hit, here on the way to the cluster.
                (signal.starts_with("kube") || signal.starts_with("etcd-")).then_some((program, signal))
            }
            _ => None,
        };
        let of = LogOf { program: Some(program).filter(|it| !it.is_empty()), ..LogOf::default() };
        let bad_state = self.states.line(program, text);
        if let Some(fault) = bad_state.filter(|_| find(text, Circumstances::default()).is_none_or(|it| it.entry.general)) {
            return self.emit_fault(fault, text, span, sink);
        }
        // An error of the cluster means the same whichever program prints it.
        let meaning = || find(text, Circumstances::default()).map(|it| it.entry.id).or_else(|| reports_failure(text).then_some(""));
        let Some((of, signature)) = signal.map(|(name, it)| (LogOf { program: Some(name), ..of }, it)).or_else(|| Some((of, meaning()?)))
        else {
            return;
        };
        self.emitted += 1;
        sink.record(Record::Log(LogLine { of, signature, level: Level::Error, at: None, message: truncate(text.trim()), span }));
    }

    /// Emits a fault that the output shows only as a value.
    fn emit_fault(&mut self, fault: Stated, text: &str, span: Span, sink: &mut dyn Sink) {
        self.emitted += 1;
        let of = LogOf { program: self.sign.map_or_else(|| self.program(), |sign| sign.program).split(' ').next(), ..LogOf::default() };
        // Within one part, lines with the same signature become one fact. Each row is about another object.
        sink.begin(span, &self.context);
        fault.emit(of, Level::Error, text, span, sink);
    }

    /// The number of blank lines before the output continues; 0 if it ends here.
    fn over_blanks(&self, look: Lookahead<'_>) -> usize {
        let Some(next) = (1..look.len()).find(|at| !look.text(*at).trim().is_empty()) else { return 0 };
        let more = look.from(next);
        let through_blanks = |sign: Sign| sign.through_blanks() || self.release.is_dry_run();
        let continues = self.sign.is_some_and(|sign| sign.continues(more) || through_blanks(sign) && !any_matches(more, &self.context));
        if continues && helm::helm_table_kind(more).is_none() { next } else { 0 }
    }

    fn ends(&self, look: Lookahead<'_>) -> bool {
        // The values of a chart may look like any output, and a dry run continues below them.
        if self.release.is_dry_run() && self.release.in_values() {
            return false;
        }
        let another = sign(look, &self.context).zip(self.sign).is_some_and(|(sign, own)| sign.program != own.program);
        let manifest = self.release.in_manifests() && yaml::FORMAT.matches(look.from(count_filler(look).unwrap_or(0)), &self.context);
        another || manifest || helm::helm_table_kind(look).is_some() || OTHERS.iter().any(|format| format.matches(look, &self.context))
    }
}

impl Reading for Output {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        if self.first.is_none() {
            self.first = Some(look.span(0));
            // The program itself, without its subcommand.
            let program = self.program().split(' ').next().unwrap_or_default();
            sink.record(Record::Program(program, look.span(0)));
            self.emit_line(look.text(0), look.span(0), sink);
            return 1;
        }
        if look.text(0).trim().is_empty() {
            return self.over_blanks(look);
        }
        if self.ends(look) {
            return 0;
        }
        self.emit_line(look.text(0), look.span(0), sink);
        1
    }

    fn close(mut self: Box<Self>, sink: &mut dyn Sink) -> Part {
        if let Some(inspection) = &self.inspection {
            inspection.end(&self.context, sink);
        }
        if let Some((fault, line)) = self.machine.listing_fault().zip(self.manifest) {
            self.emit_fault(fault, "kube-apiserver.yaml", line, sink);
        }
        for (text, line) in self.lookup.end() {
            self.emit_line(&text, line, sink);
        }
        if let Some((fault, line)) = self.members.partly_down() {
            self.emit_fault(fault, "etcdctl endpoint health", line, sink);
        }
        // Releases before 3.4 have no column for errors.
        if let Some(row) = self.members.without_leader().filter(|_| self.emitted == 0 && self.context.typed.command.has("cluster")) {
            self.emit_line(etcdctl::NO_LEADER, row, sink);
        }
        if self.release.is_dry_run() && self.emitted == 0 {
            return Part::new("objects", 0, phrase!("a dry run of Helm", "Helm 的试运行"));
        }
        for (name, row, span) in self.containers.restarting() {
            self.emitted += 1;
            let (of, signature) = (LogOf { program: Some(name), ..LogOf::default() }, "controlplane-container-exits");
            sink.record(Record::Log(LogLine { of, signature, level: Level::Error, at: None, message: truncate(row.trim()), span }));
        }
        std::mem::take(&mut self.units).emit(&self.context, sink);
        let program = Some(self.program()).filter(|name| !name.is_empty() || self.inspection.is_none()).unwrap_or("ls");
        let message = phrase!(
            "Skipped: this is output from `{tool}`, not kubectl.",
            "这是 `{tool}` 的输出，不是 kubectl 的输出，因此没有读取。",
            tool = program,
        );
        let taken_for = phrase!("output from `{tool}`, not kubectl", "`{tool}` 的输出，不是 kubectl 的输出", tool = program);
        let certainty = if self.sign.is_some_and(Sign::certain) { MatchCertainty::Certain } else { MatchCertainty::Likely };
        let is_read = self.inspection.is_some() || self.lookup.is_answered || self.sign.is_some_and(|sign| machine::is_read(sign.program));
        if self.emitted > 0 || is_read {
            return Part { certainty, ..Part::new("health", self.emitted, taken_for) };
        }
        let issues = self.first.map(|span| Issue { span, message }).into_iter().collect();
        Part { certainty, issues, ..Part::new("unknown", 0, taken_for) }
    }
}
