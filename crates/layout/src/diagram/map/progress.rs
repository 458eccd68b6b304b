//! The band "How far each one got": a track for the workloads whose pods stopped at the same stage of their start.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::pod_status::PodState;
use porthole_base::{phrase, text};
use porthole_explain::incident::State;
use porthole_explain::incident::stage::{Stage, failed_stage};
use porthole_explain::incident::start::{sources, states};
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::pods::{list_names, pod_status};

use crate::canvas::Canvas;
use crate::diagram::chips::{HEADING, PAD, SMALL, group, pod_part, words};
use crate::diagram::fit::{Band, Wants};
use crate::diagram::focus::Focus;
use crate::diagram::map::inventory::{Inventory, Item, Layer};
use crate::geometry::Rect;
use crate::health::{Ranked, pod_health};
use crate::measure::{BOLD, ems};
use crate::scene::{Caption, Content, Health, Part, Passed, Texts};

const MAX_TRACKS: usize = 6;
/// With more cards, a map has no height to spare.
const MAX_WORKLOADS: usize = 40;
const MIN_WIDTH: f32 = 900.0;
const TRACK: f32 = 23.0;
/// The room for the names before the first stage, and for a STATUS after the last.
const NAMES: f32 = 215.0;
const STATUS: f32 = 100.0;
/// Long names may take room from the stages, down to this distance between them.
const MIN_PITCH: f32 = 72.0;

struct Track {
    names: Vec<String>,
    pod: ObjectRef,
    status: Phrase,
    health: Health,
    /// The stages that it has reached.
    states: Vec<(Stage, State)>,
}

impl Track {
    /// As many names as fit into the `room`. Healthy workloads are counted instead of naming only one.
    fn label(&self, room: f32) -> Caption {
        let (listed, n) = (list_names(self.names.iter().map(String::as_str)), self.names.len());
        let first = self.names.first().filter(|_| self.health != Health::Ok).map(|name| format!("{name} +{}", n - 1));
        let fitting = [Some(listed), first].into_iter().flatten().find(|label| n == 1 || ems(label) * SMALL <= room);
        fitting.map_or_else(|| words(phrase!("{n} workloads", "{n} 个工作负载", n = n)), Caption::Verbatim)
    }
}

#[derive(Default)]
pub(in crate::diagram) struct Progress {
    tracks: Vec<Track>,
    stages: Vec<(Stage, Text)>,
}

impl Progress {
    /// Empty unless a pod has stopped in its start.
    pub(super) fn new<'a>(report: &Ranked<'_>, focus: &Focus<'_>, items: impl Iterator<Item = &'a Item>) -> Self {
        let mut progress = Self::default();
        // Pods that are too young for an incident are still on their way.
        let is_undecided = focus.is_plain() && report.diagnosis.incidents.is_empty();
        if focus.incident.is_none() && !is_undecided {
            return progress;
        }
        let items: Vec<&Item> = items.filter(|item| !item.is_outside).take(MAX_WORKLOADS + 1).collect();
        for item in items.iter().filter(|_| items.len() <= MAX_WORKLOADS) {
            progress.add(report, item);
        }
        let fails = |track: &Track| track.states.iter().any(|(_, state)| *state == State::Failed || is_undecided && *state == State::Look);
        if !(1..=MAX_TRACKS).contains(&progress.tracks.len()) || !progress.tracks.iter().any(fails) {
            return Self::default();
        }
        progress.tracks.sort_by_cached_key(|track| (track.states.last().map(|(stage, _)| *stage), !fails(track)));
        progress.stages.sort_unstable_by_key(|(stage, _)| *stage);
        progress.stages.dedup_by_key(|(stage, _)| *stage);
        progress
    }

    /// The same for the applications of a small cluster, and its add-ons that fail.
    pub(in crate::diagram) fn of_cluster(report: &Ranked<'_>, focus: &Focus<'_>, inventory: &Inventory) -> Self {
        let items = inventory.items.iter().map(|item| &**item).filter(|item| item.layer == Layer::Application || item.card.is_faulty());
        if focus.is_plain() { Self::new(report, focus, items) } else { Self::default() }
    }

    /// Adds the workload by its least healthy pod.
    fn add(&mut self, report: &Ranked<'_>, item: &Item) {
        let pods = item.card.objects.iter().filter_map(|id| report.cluster.pods.get(id));
        // The last attempt of a failed task shows how far that got.
        let has_failed = item.card.count.all == 0 && item.card.is_faulty();
        let pods = pods.filter(|pod| has_failed && pod.state() == PodState::Exited || !report.has_finished(pod));
        let Some((pod, name)) = pods.max_by_key(|pod| (pod.state() != PodState::Terminating, pod_health(report, pod))).zip(item.name())
        else {
            return;
        };
        let (stated, statements) = if pod.merely_runs() { (Some(pod), Vec::new()) } else { sources(&report.cluster, &pod.id) };
        let diagnosed = report.findings_about(&pod.id).find_map(|finding| failed_stage(finding, &pod.id));
        let all = states(stated, &statements, diagnosed);
        // A green track would contradict its card.
        let hides_fault = pod.is_ready() == Some(true) && item.card.is_faulty();
        if hides_fault || all.iter().all(|stage| stage.state == State::NotShown) {
            return;
        }
        self.stages.extend(all.iter().map(|stage| (stage.stage, stage.name)));
        let mut states: Vec<(Stage, State)> =
            all.iter().map(|stage| (stage.stage, stage.state)).filter(|(_, state)| *state != State::Waits).collect();
        let is_ready = pod.is_ready() == Some(true);
        if is_ready {
            states.retain(|(stage, _)| *stage != Stage::Init);
            for (_, state) in &mut states {
                *state = State::Done;
            }
        }
        let status = match pod_status(pod) {
            _ if is_ready => Phrase::default(),
            "Running" => phrase!("not ready", "未就绪"),
            status => Phrase::untranslated(status),
        };
        let health = if is_ready { Health::Ok } else { item.card.health.max(Health::Look) };
        match self.tracks.iter_mut().find(|track| (&track.states, &track.status, track.health) == (&states, &status, health)) {
            Some(track) => track.names.push(name.to_owned()),
            None => self.tracks.push(Track { names: vec![name.to_owned()], pod: pod.id.clone(), status, health, states }),
        }
    }
}

impl Band for Progress {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        if level == 0 || self.tracks.is_empty() || width < MIN_WIDTH {
            return canvas;
        }
        let title = Part::band(group("progress", ""), words(phrase!("How far each one got", "各自启动到了哪一步")));
        let h = HEADING + self.tracks.len() as f32 * TRACK + PAD - 2.0;
        let band = canvas.add(None, Rect { x: 0.0, y: 0.0, w: width, h }, Part { focusable: false, ..title });
        let (free, gaps) = (width - 2.0 * PAD - STATUS, (self.stages.len() - 1) as f32);
        let longest = self.tracks.iter().filter_map(|track| track.names.first()).map(|name| ems(name) * BOLD).fold(0.0, f32::max);
        let start = (longest + 3.0 * PAD).min(free - gaps * MIN_PITCH).max(NAMES).ceil();
        let pitch = ((free - start) / gaps).floor();
        let x_of = |stage: Stage| start + self.stages.partition_point(|(own, _)| *own < stage) as f32 * pitch;
        for (stage, name) in &self.stages {
            let name = if *stage == Stage::Init { text!("Init", "初始化") } else { *name };
            let label = Part::new(group("stage", name.en()), Content::Label(words(name.phrase())));
            canvas.add(Some(band), Rect { x: PAD + x_of(*stage) - pitch / 2.0, y: 8.0, w: pitch, h: 16.0 }, label);
        }
        for (at, track) in self.tracks.iter().enumerate() {
            let passed = |(stage, state): &(Stage, State)| {
                let health = match state {
                    State::Done => Health::Ok,
                    State::Failed | State::Look => track.health,
                    State::Waits | State::NotShown => Health::Unknown,
                };
                Passed { x: x_of(*stage), health }
            };
            let texts =
                Texts::with_details(track.label(start - 2.0 * PAD), (!track.status.en.is_empty()).then(|| words(track.status.clone())));
            let part = Part::new(pod_part(&track.pod, "start"), Content::Track(texts, track.states.iter().map(passed).collect()));
            let rect = Rect { x: PAD, y: HEADING + at as f32 * TRACK, w: width - 2.0 * PAD, h: TRACK };
            canvas.add(Some(band), rect, Part { health: track.health, ..part });
        }
        canvas
    }

    fn is_cramped(&self, width: f32) -> bool {
        !self.tracks.is_empty() && width < MIN_WIDTH
    }

    fn wants(&self) -> Wants {
        Wants { max_level: usize::from(!self.tracks.is_empty()), ..Wants::default() }
    }
}
