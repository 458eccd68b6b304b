//! Passes each record of the parser to the part of the builder that reads it.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::span::{Seen, Span};
use porthole_base::time::Clock;
use porthole_read::parse::format::{Context, Sink};
use porthole_read::parse::log::access::Request;
use porthole_read::parse::log::timing::Mark;
use porthole_read::parse::record::{LogOf, Record};
use porthole_read::parse::unit_report::UnitReport;
use porthole_redact as redact;

use crate::build::budget::Resource;
use crate::build::observed::Observation;
use crate::build::part::Part;
use crate::build::{Builder, endpoint, events, id, scope};
use crate::cluster::{Check, KubectlMessage};
use crate::spec::SyntaxError;

impl Sink for Builder {
    fn begin(&mut self, at: Span, context: &Context) {
        if !self.admit_part(context) {
            return;
        }
        self.parts.push(Part::new(at, context));
        let program = &context.asked.launcher;
        if !program.is_empty() && self.program != *program {
            self.program.clone_from(program);
            self.first_program.get_or_insert(self.seen.len());
            self.see(Observation::Program(Box::new(Seen::new(program.clone(), at))));
        }
    }

    fn end(&mut self, issues: usize) {
        self.budget.take(Resource::Blocks, 1);
        self.budget.take(Resource::Issues, issues);
    }

    fn log_time(&mut self, clock: Option<Clock>, from_journal: bool) {
        self.logs.next_line = (clock, from_journal);
    }

    fn request(&mut self, of: LogOf<'_>, request: Request<'_>, time: Option<Clock>, line: Span) {
        if !self.ignored() {
            self.logs.add_request(of, request, time, line, self.parts.len());
        }
    }

    fn log_mark(&mut self, mark: Mark) {
        self.logs.mark(mark);
    }

    fn ordinary_line(&mut self, of: LogOf<'_>, message: &str, time: Clock, line: Span) {
        if self.ignored() {
            return;
        }
        self.logs.open.routines.add(of.name.unwrap_or_default(), message, time, line);
        // A stall is reported only for a named pod.
        if of.name.is_some() {
            self.logs.open.work.add(message, line);
        }
    }

    fn log_values(&mut self, values: Vec<(&'static str, String)>) {
        self.logs.next_values = (!self.ignored()).then_some(values);
    }

    fn unit(&mut self, report: UnitReport) {
        if !self.ignored() && self.budget.take(Resource::Objects, 1) {
            self.units.push((u32::try_from(self.parts.len() - 1).unwrap_or(u32::MAX), report));
        }
    }

    fn yaml_error(&mut self, line: Span, reason: Phrase) {
        if !self.ignored() && self.budget.take(Resource::Issues, 1) {
            self.specs.notes.syntax_errors.push(SyntaxError { span: line, reason });
        }
    }

    fn incomplete_yaml(&mut self, lines: Span) {
        self.specs.incomplete = Some(lines);
    }

    fn kustomization(&mut self, line: Span) {
        if !self.ignored() {
            self.specs.notes.kustomization.get_or_insert(line);
        }
    }

    fn template(&mut self, line: Span) {
        if !self.ignored() {
            self.specs.notes.template.get_or_insert(line);
        }
    }

    fn record(&mut self, record: Record<'_>) {
        match record {
            // These belong to no part.
            Record::ContextSwitch(line) => self.cautions.last_switch = Some(line),
            Record::ShellMove(line) => self.cautions.last_move = Some(line),
            Record::StaleContext => self.cautions.has_stale_context = true,
            Record::EmptyLog(command) => self.cautions.empty_logs.push(redact::value("", command).into_owned()),
            _ if self.ignored() => {}
            Record::Alert(alert) => self.see(Observation::Alert(Box::new(alert.clone()))),
            Record::LogMigration(of, line) => drop(self.cautions.migrations.insert(of.name.unwrap_or_default().to_owned(), line)),
            Record::ReportSection => self.parts.last_mut().into_iter().for_each(|part| part.is_section = true),
            Record::Revision(it, number) => {
                if self.budget.take(Resource::Objects, 1) {
                    self.specs.add_revision(id(&it.resource, it.namespace.as_deref(), &it.name), number, it);
                }
            }
            Record::PortHolder(port, process, span) => {
                self.logs.add_port_holder(port, Seen::new(process.to_owned(), span), self.parts.len());
            }
            Record::Directory(of, path, files) => self.logs.add_directory(of, path, files, self.parts.len()),
            Record::RunningPod(of, row) => self.logs.add_running_pod(of, row, self.parts.len()),
            Record::Row(row) => self.row(row),
            Record::Usage(row) => self.usage(row),
            Record::Described(it) => self.described(it),
            Record::Object(it) => self.object(it),
            Record::Listed(listed) => {
                let Some(part) = self.parts.last_mut() else { return };
                let listing = scope::listing_of(listed, &part.context);
                part.lists_nodes |= listing.kind == Kind::Node && listing.complete && listing.objects > 0;
                self.charge_node_list();
                self.see(Observation::Listing(Box::new(listing)));
            }
            Record::Event(line) => {
                let Some(part) = self.parts.last_mut() else { return };
                if let Some((line, object)) = events::split_leading_object(line, &part.context) {
                    return self.see(Observation::Event(Box::new(events::line_event(line, Some(object)))));
                }
                part.about =
                    events::object_of_command(&part.context).or_else(|| events::scheduled_pod(line.message)).or_else(|| part.about.take());
                let event = events::line_event(line, part.about.clone());
                events::name_earlier_refusals(&mut self.seen, self.parts.len() - 1, &event);
                self.see(Observation::Event(Box::new(event)));
            }
            Record::Address(address) => {
                if let Some(endpoint) = endpoint::endpoint_address(address) {
                    self.see(Observation::Endpoint(Box::new(endpoint)));
                }
            }
            Record::Message(message) => {
                let Some(part) = self.parts.last() else { return };
                let what = match scope::message(message, &part.context) {
                    Some(listing) => Observation::Listing(Box::new(listing)),
                    None => {
                        let resource = part.context.resource().map(str::to_owned);
                        let namespace = part.context.namespace().map(str::to_owned);
                        let text = message.text.to_owned();
                        Observation::Message(Box::new(KubectlMessage {
                            class: message.class,
                            resource,
                            namespace,
                            text,
                            span: message.span,
                        }))
                    }
                };
                self.see(what);
            }
            Record::Version(version) => {
                let seen = Box::new(Seen::new(version.version.to_owned(), version.span));
                self.see(if version.server { Observation::ServerVersion(seen) } else { Observation::ClientVersion(seen) });
            }
            Record::Check(check) => {
                self.see(Observation::Check(Box::new(Check { name: check.name.to_owned(), passed: check.passed, span: check.span })));
            }
            Record::Log(line) => {
                let Some(part) = self.parts.last_mut() else { return };
                part.observed(line.at, line.span);
                let part = u32::try_from(self.parts.len() - 1).unwrap_or(u32::MAX);
                self.logs.add(line, part);
            }
            Record::LogPeer(of, peer, time, span) => self.logs.add_peer(of, peer, time, span, self.parts.len()),
            Record::LogAgain(times) => self.logs.repeat_last(times),
            Record::LogListener(of, ip, port, span) => self.logs.add_listener(of, ip, port, span, self.parts.len()),
            Record::LogRead(log) => self.logs.read(log, &mut self.parts),
            Record::Program(name, span) => self.see(Observation::Program(Box::new(Seen::new(name.to_owned(), span)))),
        }
    }
}
