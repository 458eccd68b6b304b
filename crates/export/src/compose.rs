//! [`Report`] → [`Block`]s in one language: incidents, then notes, then what was read and what it does not cover. Decides order and length,
//! but not formatting.

pub mod assistant;
mod background;
pub mod headlines;
mod next;
pub mod object;
mod past;
mod short_incident;
pub mod summary;

use std::collections::BTreeSet;
use std::rc::Rc;

use porthole_base::i18n::{Lang, Phrase, Text};
use porthole_base::phrase;
use porthole_diagnose::result::diagnosis::{Diagnosis, Limit};
use porthole_diagnose::result::dismissal::Dismissed;
use porthole_diagnose::result::finding::{Evidence, Finding, Step};
use porthole_diagnose::result::headline::Subject;
use porthole_diagnose::result::incident::Incident;
use porthole_diagnose::result::verdict::Verdict;
use porthole_diagnose::views::chain_steps;
use porthole_model::change::Change;
use porthole_model::cluster::{Cluster, Extent};
use porthole_model::products;
use porthole_session::next_step::{Case, NextStep};
use porthole_session::report::excerpt::{Totals, is_excerpt};
use porthole_session::report::is_complaint;
use porthole_session::report::{Report, stop_notices};

use crate::clean::printable;
use crate::composer::{Composer, MAX_PROSE_CHARS, command};
use crate::counts::{NodeCounts, pods_by_status};
use crate::document::{Block, Command};
use crate::line::Quote;
use crate::words;

/// Quoted lines for one finding of an incident.
const MAX_QUOTES: usize = 6;
/// Maximum number of consecutive effects of one rule that get a reason and evidence. Further ones only get their title.
const MAX_SIMILAR_EFFECTS: usize = 3;
/// Quoted lines for one note.
const MAX_NOTE_QUOTES: usize = 2;
/// Inputs and unrecognised lines that are listed one by one.
const MAX_LISTED: usize = 20;

/// The whole report.
pub fn compose(report: &Report, lang: Lang, quote: Quote<'_>) -> Vec<Block> {
    let mut composer = Composer::with_inputs(lang, quote, &report.sources);
    composer.stop_notices();
    if report.understood() {
        composer.skim_notice();
        composer.clusters(report, |page, cluster, diagnosis| {
            page.diagnosis(diagnosis);
            page.changes(&cluster.changes);
        });
    } else if stop_notices(&report.sources).next().is_none() {
        let mut commands = vec![words::LIST_PODS];
        if is_complaint(report.sources.iter().flat_map(|source| &source.blocks)) {
            composer.blocks.push(Block::Title(words::IS_FAILING.get(lang).to_owned()));
            composer.blocks.push(Block::Paragraph(words::BEGIN_WITH_PODS.get(lang).to_owned()));
        } else {
            composer.blocks.push(Block::Paragraph(words::NOT_KUBECTL.get(lang).to_owned()));
            commands.insert(0, "kubectl get nodes -o wide");
        }
        composer.blocks.push(Block::Commands(
            commands.iter().map(|it| Command { node: None, command: (*it).to_owned(), purpose: String::new() }).collect(),
        ));
    }
    composer.sources(&report.sources);
    if report.understood() {
        composer.gaps(&report.clusters(), usize::MAX);
    }
    composer.blocks
}

impl Composer<'_> {
    /// Each cluster under its title. A short report about one cluster begins with its first incident instead.
    fn clusters(&mut self, report: &Report, mut write_cluster: impl FnMut(&mut Self, &Cluster, &Diagnosis)) {
        let all = report.clusters();
        let several = all.len() > 1;
        let roots = all.iter().filter(|(cluster, _)| cluster.extent == Extent::Kustomization).count();
        if several && roots == 0 {
            self.paragraph(&words::clusters(all.len()));
        } else if several {
            self.paragraph(&words::kustomizations(roots));
        }
        for (at, (cluster, diagnosis)) in all.into_iter().enumerate() {
            // A repository can have hundreds of them.
            if at > 0 && cluster.extent == Extent::Kustomization && diagnosis.incidents.is_empty() {
                continue;
            }
            if !self.is_short || several || diagnosis.incidents.is_empty() || is_excerpt(self.inputs) {
                self.title(cluster, several);
            }
            self.begin_cluster(cluster, diagnosis);
            write_cluster(self, cluster, diagnosis);
        }
    }

    fn title(&mut self, cluster: &Cluster, named: bool) {
        let mut facts: Vec<Phrase> = named.then(|| cluster.label()).into_iter().collect();
        if let Some(version) = &cluster.version {
            facts.push(Phrase::untranslated(format!("Kubernetes {}", version.value)));
        }
        facts.extend(cluster.distribution.iter().map(|distribution| Phrase::untranslated(&distribution.value)));
        let named = [&cluster.cni, &cluster.runtime];
        facts.extend(named.into_iter().flatten().map(|it| Phrase::untranslated(products::name(&it.value))));
        if !is_excerpt(self.inputs) {
            facts.extend(counts(cluster));
        }
        let facts: Vec<String> = facts.iter().map(|fact| self.translate(fact)).collect();
        if !facts.is_empty() {
            self.blocks.push(Block::Title(facts.join(" · ")));
        }
        if let Some(totals) = Totals::carried_by(self.inputs) {
            self.paragraph(&totals.notice());
        }
    }

    fn diagnosis(&mut self, diagnosis: &Diagnosis) {
        for incident in &diagnosis.incidents {
            self.incident(incident, diagnosis);
        }
        let (posture, notes) = diagnosis.notes();
        self.verdict(diagnosis);
        for (note, answer) in diagnosis.past_incidents() {
            self.past_incident(note, answer, true);
        }
        if diagnosis.incidents.is_empty() && diagnosis.limit == Some(Limit::OnlyManifests) {
            self.paragraph(&words::checked(&diagnosis.looked_at));
        }
        self.step_of_verdict(diagnosis);
        self.unexplained(diagnosis, usize::MAX);
        self.notes(words::NOTES, &notes, diagnosis);
        self.notes(words::POSTURE, &posture, diagnosis);
        self.dismissed(&diagnosis.dismissed);
        self.history(&diagnosis.history);
        self.reasoning(&diagnosis.reasoning);
    }

    /// The headline, if it is about the input as a whole. An incident or a note has its own heading.
    fn verdict(&mut self, diagnosis: &Diagnosis) {
        let Subject::Input = diagnosis.subject() else { return };
        let headline = diagnosis.headline();
        let text = self.translate(&headline.title);
        self.blocks.push(Block::Heading { severity: None, text });
        if let Some(why) = headline.why.filter(|_| headline.verdict != Verdict::Unexplained) {
            self.paragraph(&why.into());
        }
        if headline.verdict == Verdict::Healthy {
            self.paragraph(&words::checked(&diagnosis.looked_at));
        }
        if let Some(change) = &diagnosis.last_change {
            self.paragraph(change);
        }
    }

    fn unexplained(&mut self, diagnosis: &Diagnosis, most: usize) {
        if diagnosis.unexplained.is_empty() {
            return;
        }
        self.heading(words::UNEXPLAINED);
        for it in diagnosis.unexplained.iter().take(most) {
            self.item(0, &it.subject_and_count());
            let note = self.translate(&it.evidence.note);
            let quotation = self.quotation(it.evidence.span, note);
            self.blocks.push(Block::Quotes(vec![quotation]));
            self.further_commands(diagnosis, &it.next);
        }
    }

    fn notes(&mut self, heading: Text, notes: &[usize], diagnosis: &Diagnosis) {
        if notes.is_empty() {
            return;
        }
        self.heading(heading);
        if heading == words::POSTURE {
            self.paragraph(&words::POSTURE_WHY.into());
        }
        for finding in notes.iter().filter_map(|at| diagnosis.findings.get(*at)) {
            self.note(finding, diagnosis);
        }
    }

    fn note(&mut self, finding: &Finding, diagnosis: &Diagnosis) {
        self.statement(finding);
        self.paragraph(&finding.why);
        self.quotes(finding.evidence.iter(), MAX_NOTE_QUOTES);
        self.paragraph(&finding.fix);
        self.diff(finding);
        self.further_commands(diagnosis, &finding.next);
    }

    fn dismissed(&mut self, dismissed: &[Dismissed]) {
        if dismissed.is_empty() {
            return;
        }
        self.heading(words::DISMISSED);
        for it in dismissed {
            self.statement(&it.finding);
            self.paragraph(&Phrase::untranslated(it.by.reason.as_str()));
        }
    }

    fn changes(&mut self, changes: &[Change]) {
        if changes.is_empty() {
            return;
        }
        self.heading(words::CHANGED);
        for change in changes.iter().take(MAX_LISTED) {
            self.item(0, &change.phrase());
            let seen = [(&change.from, words::BEFORE), (&change.to, words::AFTER)];
            let quotations = seen.map(|(seen, note)| self.quotation(seen.span, note.get(self.lang).to_owned()));
            self.blocks.push(Block::Quotes(quotations.into()));
        }
        self.count_rest(changes.len(), MAX_LISTED);
    }

    fn incident(&mut self, incident: &Incident, diagnosis: &Diagnosis) {
        let lines = chain_steps::lines(diagnosis, incident);
        let lines_of = |at: usize| lines.get(&at).into_iter().flatten();
        self.root(incident, diagnosis, lines_of(incident.root));
        let mut alike = (0, "");
        for (at, effect) in chain_steps::effects(diagnosis, incident).enumerate() {
            let Some(finding) = diagnosis.findings.get(effect.finding) else { continue };
            if at == 0 {
                self.label(words::EFFECTS);
            }
            self.statement(finding);
            alike = if alike.1 == finding.rule { (alike.0 + 1, alike.1) } else { (0, finding.rule.as_str()) };
            // Evidence for the first few is enough.
            if alike.0 >= MAX_SIMILAR_EFFECTS {
                continue;
            }
            if !effect.because.en.is_empty() {
                self.paragraph(&phrase!("{why}: {because}", "{why}：{because}", why = words::WHY.phrase(), because = effect.because));
            }
            self.quotes(lines_of(effect.finding), MAX_QUOTES);
        }
        for (label, items) in [
            (words::HIT, &incident.hit),
            (words::STILL_WORKS, &incident.still_works),
            (words::AT_RISK, &incident.at_risk),
            (words::ALTERNATIVES, &incident.alternatives),
        ] {
            if !items.is_empty() {
                self.label(label);
            }
            for item in items {
                self.item(0, item);
            }
        }
    }

    /// What is wrong, why, the lines that prove it, the fix and the next commands.
    fn root<'e>(&mut self, incident: &Incident, diagnosis: &Diagnosis, lines: impl Iterator<Item = &'e Evidence>) {
        let Some(root) = diagnosis.findings.get(incident.root) else { return };
        let text = self.translate(&with_hidden(diagnosis, incident, &incident.headline));
        self.blocks.push(Block::Heading { severity: Some(incident.severity), text });
        self.statement_with(root, words::label(incident.answer.label));
        self.paragraph(&root.why);
        self.quotes(lines, MAX_QUOTES);
        if !root.fix.get(self.lang).is_empty() {
            self.label(words::FIX);
            self.paragraph(&root.fix);
            self.diff(root);
        }
        let search = Rc::clone(&self.search);
        let next = Case::new(diagnosis, &search, &self.outputs).next_step(Some(incident));
        self.next_step(&next);
        let mut steps = self.open_steps(diagnosis, incident.settle.iter().chain(&root.next));
        steps.retain(|step| next.first().is_none_or(|first| (&first.place, &first.command) != (&step.place, &step.command)));
        if !steps.is_empty() {
            self.label(words::MORE_COMMANDS);
            self.commands(steps.into_iter());
        }
        if !matches!(next, NextStep::Check(_)) {
            self.answered_checks(&incident.answer);
            self.check(&incident.answer.check.open);
        }
    }

    fn statement(&mut self, finding: &Finding) {
        self.statement_with(finding, words::confidence(finding.confidence));
    }

    fn statement_with(&mut self, finding: &Finding, confidence: Text) {
        let tag = format!("{} · {}", finding.rule, confidence.get(self.lang));
        let text = self.translate(&finding.title);
        let repeats_heading = matches!(self.blocks.last(), Some(Block::Heading { text: heading, .. }) if heading.starts_with(&text));
        self.blocks.push(Block::Statement { severity: finding.severity, text: if repeats_heading { String::new() } else { text }, tag });
    }

    fn quotes<'e>(&mut self, lines: impl Iterator<Item = &'e Evidence>, most: usize) {
        let mut seen = BTreeSet::new();
        let mut quotations = Vec::new();
        for it in lines {
            let quotation = self.quotation(it.span, self.translate(&it.note));
            // A pod that repeats a line proves nothing new.
            if seen.insert(quotation.place.clone()) && seen.insert([quotation.note.as_str(), &quotation.text].concat()) {
                quotations.push(quotation);
            }
            if quotations.len() == most {
                break;
            }
        }
        if !quotations.is_empty() {
            self.blocks.push(Block::Quotes(quotations));
        }
    }

    fn further_commands(&mut self, diagnosis: &Diagnosis, steps: &[Step]) {
        if !self.is_short {
            self.commands(self.open_steps(diagnosis, steps.iter()).into_iter());
        }
    }

    /// The steps whose output is not in the text yet, each once.
    fn open_steps<'s>(&self, diagnosis: &Diagnosis, steps: impl Iterator<Item = &'s Step>) -> Vec<&'s Step> {
        let mut seen = BTreeSet::new();
        steps
            .filter(|step| {
                seen.insert((&step.place, &step.command))
                    && !self.outputs.has_output_of(diagnosis, step)
                    && !self.search.is_futile(&step.line())
            })
            .collect()
    }

    fn commands<'a>(&mut self, steps: impl Iterator<Item = &'a Step>) {
        let commands: Vec<Command> = steps.map(|step| command(step, self.lang)).collect();
        if !commands.is_empty() {
            self.blocks.push(Block::Commands(commands));
        }
    }

    /// An item of the form "what: about it".
    fn pair(&mut self, depth: usize, what: &str, about: &str) {
        let text = match self.lang {
            Lang::En => format!("{what}: {about}"),
            Lang::Zh => format!("{what}：{about}"),
        };
        self.blocks.push(Block::Item { depth, text: printable(&text, MAX_PROSE_CHARS) });
    }

    /// What the text does not cover, each gap once.
    fn gaps(&mut self, clusters: &[(&Cluster, &Diagnosis)], most: usize) {
        let mut seen = BTreeSet::new();
        let gaps =
            clusters.iter().flat_map(|(_, diagnosis)| &diagnosis.not_judged).filter(|gap| seen.insert((&gap.what, &gap.step.command)));
        for (at, gap) in gaps.take(most).enumerate() {
            if at == 0 {
                self.heading(words::NOT_JUDGED);
            }
            self.item(0, &gap.what);
            if !self.is_short {
                self.commands(std::iter::once(&gap.step));
            }
        }
    }
}

/// The numbers of nodes and pods, for the title.
fn counts(cluster: &Cluster) -> Vec<Phrase> {
    let mut facts = Vec::new();
    let nodes = NodeCounts::new(cluster);
    match nodes.total {
        0 => {}
        1 => facts.push(phrase!("1 node", "1 个节点")),
        n => facts.push(phrase!("{n} nodes", "{n} 个节点", n = n)),
    }
    if let (Some(control_planes), Some(workers)) = (nodes.control_plane, nodes.worker) {
        facts.push(phrase!("{n} control-plane", "控制平面 {n}", n = control_planes));
        facts.push(phrase!("{n} ‹worker|workers›", "工作节点 {n}", n = workers));
    }
    if let Some(ready) = nodes.ready {
        facts.push(phrase!("{n} Ready", "Ready {n}", n = ready));
    }
    // A pod that only an event mentions has a presumed status.
    if cluster.pods.values().any(|it| it.ready.is_some() || it.age_secs.is_some() || !it.containers.is_empty()) {
        facts.push(phrase!("{n} ‹pod|pods›", "{n} 个 Pod", n = cluster.pods.len()));
        facts.extend(pods_by_status(cluster).into_iter().map(|(status, n)| Phrase::untranslated(format!("{status} {n}"))));
    }
    facts
}

/// The title of the first incident also counts the hidden ones.
fn with_hidden(diagnosis: &Diagnosis, incident: &Incident, title: &Phrase) -> Phrase {
    let is_first = diagnosis.incidents.first().is_some_and(|first| first.root == incident.root);
    if is_first && diagnosis.limit == Some(Limit::OneNamespace) { diagnosis.with_skipped(title) } else { title.clone() }
}
