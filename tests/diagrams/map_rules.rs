//! The map never lies. Its rules hold on every level, for the gallery, the test corpus, every fixture of a rule and every recording of the
//! lab, and for every single failure in what-if.

mod real_arrows;

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_explain::whatif::failure::{Failure, What};
use porthole_explain::whatif::{Fate, course};
use porthole_export::picture::chain::places;
use porthole_export::picture::fates::Fates;
use porthole_export::picture::simulated::simulated;
use porthole_layout::diagram::{DiagramRequest, draw};
use porthole_layout::scene::face::{Format, Symbol};
use porthole_layout::scene::{Caption, Content, Drawn, Fold, FrameRole, Health, Part, Scene};
use porthole_layout::steps::Step;
use porthole_model::calls::references;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_session::report::Report;

use self::real_arrows::false_arrows;
use super::drawn::invariants::check_diagram;
use crate::support::fixture::fixture;
use crate::support::{corpus, read, session};

/// A folded chip lists a limited number of objects, so larger clusters cannot be checked pod by pod.
const MAX_PODS: usize = 150;

/// The height of a band with its heading and one row of chips.
const ONE_LINE: f32 = 90.0;

fn entries(folder: impl AsRef<std::path::Path>) -> Vec<std::path::PathBuf> {
    let mut all: Vec<_> = std::fs::read_dir(folder).into_iter().flatten().map(|it| it.unwrap().path()).collect();
    all.sort();
    all
}

pub(super) fn clusters() -> Vec<(String, Report)> {
    let names = entries("tests/corpus/real").into_iter().map(|it| it.file_name().unwrap().to_string_lossy().into_owned());
    let real = names.filter(|it| it.as_str() < "25").map(|it| (it.clone(), session(&corpus(&format!("real/{it}"))).analyze()));
    let gallery = entries("gallery").into_iter().map(|it| (it.display().to_string(), read(std::fs::read(it.join("outputs.txt")).unwrap())));
    real.chain(gallery).collect()
}

fn on_a_laptop(incident: Option<usize>) -> DiagramRequest {
    DiagramRequest { width: 1005, height: 656, incident, ..DiagramRequest::default() }
}

fn part<'a>(scene: &'a Scene, id: &PartId) -> &'a Part {
    scene.parts.iter().find(|it| it.id == *id).unwrap()
}

fn is_card(part: &Part) -> bool {
    part.face().is_some_and(|face| matches!(face.format, Format::Card | Format::Row))
}

fn has_symbol(part: &Part, symbol: Symbol) -> bool {
    part.face().is_some_and(|face| face.symbol == symbol)
}

fn findings(report: &Report, incident: usize) -> Vec<&Finding> {
    report.diagnosis.incidents.get(incident).into_iter().flat_map(|it| it.findings()).map(|at| &report.diagnosis.findings[at]).collect()
}

/// Nothing that the verdict calls failing is green, green is observed, and red or amber has a reason.
fn wrong_colours(report: &Report, scene: &Scene, incident: usize) -> Vec<String> {
    let (cluster, diagnosis) = (&report.cluster, &report.diagnosis);
    let affected = diagnosis.incidents.get(incident).map_or(&[][..], |it| &it.affected);
    let of_incidents = (0..diagnosis.incidents.len()).flat_map(|at| findings(report, at));
    let alarms = of_incidents.filter(|it| it.severity > Severity::Info).map(|it| &it.subject);
    let failing: BTreeSet<&ObjectRef> = alarms.chain(affected).filter(|it| it.kind != Kind::Node).collect();
    let mut found = Vec::new();
    for it in scene.parts.iter().filter(|it| matches!(it.content, Content::Card(..) | Content::Chip(_))) {
        if it.health == Health::Ok && it.objects.iter().any(|id| failing.contains(id)) {
            found.push(format!("{:?} is green, but fails", it.id));
        }
        if is_card(it) && it.health == Health::Unknown && it.objects.iter().any(|id| failing.contains(id)) {
            found.push(format!("{:?} is grey, but fails", it.id));
        }
        let has_words_above =
            it.parent.is_some_and(|parent| scene.parts[parent].frame().is_some_and(|frame| frame.role == FrameRole::Cause));
        if it.health >= Health::Look && !it.objects.is_empty() && !says_why(it) && !has_words_above {
            found.push(format!("{:?} does not say why it is coloured: {:?}", it.id, it.captions()));
        }
        let has_state = |id: &ObjectRef| {
            cluster.pods.get(id).is_some_and(|pod| pod.is_well().is_some())
                || id.kind == Kind::Node && cluster.nodes.get(&id.name).is_some_and(|node| node.is_ready().is_some())
                || cluster.others.get(id).is_some_and(|it| it.replicas().is_some())
        };
        if is_card(it) && it.health == Health::Ok && !it.objects.iter().any(has_state) {
            found.push(format!("{:?} is green without a state", it.id));
        }
    }
    for edge in scene.edges.iter().filter(|it| it.health >= Health::Look && matches!(it.purpose, Some(Caption::Reference { .. }))) {
        if [&edge.from, &edge.to].iter().all(|id| worst_within(scene, id) < Health::Look) {
            found.push(format!("{:?} → {:?} fails between sound cards", edge.from, edge.to));
        }
    }
    found
}

/// The large words, or a first detail that is neither the object's kind nor good news.
fn says_why(part: &Part) -> bool {
    let is_kind =
        |text: &str| part.objects.iter().any(|id| [id.kind.name(), "PVC", "PV", "HPA", "PDB"].contains(&text.split(' ').next().unwrap()));
    part.reason().is_some()
        || match part.details().first() {
            Some(Caption::ReadyOf(ready, all) | Caption::PodsReady(ready, all) | Caption::Completed(ready, all)) => ready < all,
            Some(Caption::Verbatim(text)) => !is_kind(text) && !["Running", "Ready"].contains(&text.as_str()),
            Some(Caption::Words(words)) => !["not shown", "container", "init container"].contains(&words.en.as_str()),
            Some(Caption::StatusRestarts(..) | Caption::Restarts(1.., _) | Caption::ExpectedAbsent | Caption::ScaledToZero) => true,
            _ => false,
        }
}

/// No pod has two cards. On the other levels, a node's agent also counts for its product, and a pod for its owner.
fn drawn_twice(scene: &Scene) -> Vec<String> {
    let has_band = |wanted: &[&str]| {
        scene.parts.iter().any(|it| matches!(&it.id, PartId::Group { by, .. } if it.is_band() && wanted.contains(&by.as_str())))
    };
    let mut seen = BTreeSet::new();
    // The revisions inside a card are a part of it.
    let is_own = |part: &Part| is_card(part) && part.parent.is_none_or(|parent| !scene.parts[parent].is_card());
    let pods = scene.parts.iter().filter(|it| is_own(it) && has_band(&["namespace", "namespaces", "product"])).flat_map(|it| &it.objects);
    pods.filter(|id| id.kind == Kind::Pod && !seen.insert(*id)).map(|id| format!("{id:?} is drawn twice")).collect()
}

/// A reference between two cards of one frame is an arrow.
fn missing_arrows(report: &Report, scene: &Scene) -> Vec<String> {
    let band_of =
        |part: &Part| part.parent.and_then(|at| if scene.parts[at].frame().is_some() { scene.parts[at].parent } else { Some(at) });
    let is_in_map = |it: &&Part| {
        let frame = band_of(it).map(|at| &scene.parts[at].id);
        it.face().is_some_and(|face| face.format == Format::Card) && matches!(frame, Some(PartId::Group { by, .. }) if by == "namespace")
    };
    let card_of = |id: &ObjectRef| scene.parts.iter().filter(is_in_map).find(|it| it.objects.contains(id));
    let mut found = Vec::new();
    for (holder, ends) in references(&report.cluster) {
        let Some(from) = card_of(holder) else { continue };
        for to in ends.into_iter().filter_map(card_of).filter(|to| to.id != from.id && band_of(to) == band_of(from)) {
            if !scene.edges.iter().any(|edge| [&from.id, &to.id].iter().all(|id| [&edge.from, &edge.to].contains(id))) {
                found.push(format!("no arrow {:?} → {:?}", from.id, to.id));
            }
        }
    }
    found
}

fn worst_within(scene: &Scene, id: &PartId) -> Health {
    scene.parts.iter().filter(|inner| part(scene, id).rect.contains(inner.rect)).map(|inner| inner.health).max().unwrap()
}

/// The cause has a part of its own, the entry is drawn, and every step that is drawn is on a numbered part. No card has two numbers.
fn undrawn_steps(report: &Report, scene: &Scene, incident: usize) -> Vec<String> {
    let all = findings(report, incident);
    let Some(root) = all.first().filter(|it| it.subject.kind != Kind::Cluster) else { return Vec::new() };
    let is_unfolded = |it: &&Part| it.is_card() || !matches!(it.id, PartId::Group { .. });
    let is_drawn = |id: &ObjectRef| scene.parts.iter().filter(is_unfolded).any(|it| it.objects.contains(id));
    let mut found = Vec::new();
    if !root.objects().any(is_drawn) {
        found.push(format!("the cause {:?} is not drawn", root.subject));
    }
    let mut entries = report.diagnosis.incidents[incident].affected.iter().filter(|it| it.kind == Kind::Ingress).peekable();
    if root.subject.kind != Kind::Node && entries.peek().is_some() && !entries.any(is_drawn) {
        found.push("the entry is not drawn".to_owned());
    }
    let steps: Vec<Step> = all.iter().map(|it| Step { after: None, about: vec![it.objects().cloned().collect()] }).collect();
    let numbers = places(scene, &steps);
    let cards: Vec<usize> =
        numbers.iter().filter(|(_, it)| it.cell.is_none() && scene.parts[it.part].is_card()).map(|(_, it)| it.part).collect();
    if cards.iter().collect::<BTreeSet<_>>().len() < cards.len() {
        found.push("a card has two numbers".to_owned());
    }
    let has = |at: usize, id: &ObjectRef| {
        let framed = scene.parts.iter().filter(|part| part.parent == Some(at) && scene.parts[at].frame().is_some());
        framed.chain([&scene.parts[at]]).any(|part| part.objects.contains(id))
    };
    let is_numbered = |step: usize, id: &ObjectRef| numbers.iter().any(|(own, it)| *own == step || has(it.part, id));
    let unnumbered = all.iter().enumerate().filter(|(step, finding)| is_drawn(&finding.subject) && !is_numbered(*step, &finding.subject));
    found.extend(unnumbered.map(|(_, finding)| format!("{} has no number", finding.rule)));
    found
}

/// A card of the open incident never has a letter, and the frame of another incident is neutral.
fn mixed_incidents(report: &Report, scene: &Scene, incident: usize) -> Vec<String> {
    let subjects: BTreeSet<&ObjectRef> = findings(report, incident).into_iter().take(1).map(|finding| &finding.subject).collect();
    let mut found = Vec::new();
    for lettered in scene.parts.iter().filter(|part| part.letter.is_some()) {
        let mut cards = scene.parts.iter().filter(|part| lettered.rect.contains(part.rect) && is_card(part));
        if lettered.frame().is_some()
            && (lettered.health != Health::Unknown || cards.any(|card| card.objects.iter().any(|id| subjects.contains(id))))
        {
            found.push(format!("{:?} looks like a part of the open incident", lettered.id));
        }
    }
    found
}

/// Every pod is in some part, and every folded chip opens.
fn lost_parts(report: &Report, scene: &Scene, request: &DiagramRequest) -> Vec<String> {
    let listed = scene.parts.iter().flat_map(|it| it.objects.iter().chain(it.cells.iter().flat_map(|it| &it.of).map(|(id, _)| id)));
    let listed: BTreeSet<&ObjectRef> = listed.collect();
    let applications = report.cluster.pods.values().filter(|it| it.component.is_none() && report.cluster.pods.len() <= MAX_PODS);
    let mut found: Vec<String> = applications.filter(|it| !listed.contains(&it.id)).map(|it| format!("{:?} is nowhere", it.id)).collect();
    let is_folded = |it: &&Part| !it.is_band() && it.fold() == Some(Fold::Closed);
    for chip in scene
        .parts
        .iter()
        .filter(is_folded)
        .filter(|it| matches!(&it.id, PartId::Group { by, .. } if ["namespace", "workloads", "victims"].contains(&by.as_str())))
    {
        let opened = draw(report, &DiagramRequest { opened: vec![chip.id.clone()], ..request.clone() });
        if opened.parts.iter().filter(is_folded).any(|it| it.id == chip.id) {
            found.push(format!("{:?} does not open", chip.id));
        }
    }
    found
}

/// Space goes to facts: a band about which the text says nothing is one line, unless the incident leads to it.
fn empty_bands(scene: &Scene) -> Vec<String> {
    let has_fact = |part: &Part| {
        part.presence != Drawn::NotShown
            || !part.objects.is_empty()
            || scene.edges.iter().any(|edge| edge.from == part.id || edge.to == part.id)
    };
    let is_empty = |band: &Part| {
        let mut inside = scene.parts.iter().filter(|part| part.id != band.id && band.rect.contains(part.rect));
        band.cells.is_none() && band.objects.is_empty() && !inside.any(has_fact)
    };
    let bands = scene.parts.iter().filter(|part| part.is_band() && part.parent.is_none() && part.rect.h > ONE_LINE);
    bands.filter(|band| is_empty(band)).map(|band| format!("{:?} is {} high without a fact", band.id, band.rect.h)).collect()
}

fn broken_rules(name: &str, report: &Report) -> Vec<String> {
    let first_screens = (0..report.diagnosis.incidents.len().clamp(1, 3)).map(|incident| on_a_laptop(Some(incident)));
    let chosen = levels(report).into_iter().map(|level| DiagramRequest { opened: vec![level], ..on_a_laptop(Some(0)) });
    let mut found = Vec::new();
    for request in first_screens.chain(chosen) {
        let (scene, incident) = (draw(report, &request), request.incident.unwrap());
        if scene.parts.iter().any(|it| matches!(&it.id, PartId::Component { product, .. } if product == "external")) {
            continue;
        }
        let all = [
            check_diagram(&scene),
            false_arrows(report, &scene),
            wrong_colours(report, &scene, incident),
            // A level that the user has chosen need not show the incident.
            if request.opened.is_empty() { undrawn_steps(report, &scene, incident) } else { Vec::new() },
            lost_parts(report, &scene, &request),
            drawn_twice(&scene),
            mixed_incidents(report, &scene, incident),
            missing_arrows(report, &scene),
            empty_bands(&scene),
        ];
        found.extend(all.concat().into_iter().map(|it| format!("{name}, incident {incident}, {:?}: {it}", request.opened)));
    }
    found
}

#[test]
fn the_rules_hold_for_the_gallery_and_the_corpus() {
    let found: Vec<String> = clusters().iter().flat_map(|(name, report)| broken_rules(name, report)).collect();
    assert!(found.is_empty(), "{}", found.join("\n"));
}

/// The chips of the cluster, its nodes, the first of its namespaces, products and workloads, and "Faults only".
fn levels(report: &Report) -> Vec<PartId> {
    let pods = || report.cluster.pods.values();
    let namespaces: BTreeSet<String> = pods().filter_map(|pod| pod.id.namespace.clone()).collect();
    let products: BTreeSet<String> = pods().filter_map(|pod| Some(pod.component.as_ref()?.product.clone())).collect();
    let workloads = pods().map(|pod| format!("Pod:{}", ObjectRef::path(pod.id.namespace.as_deref(), &pod.id.name))).collect();
    let all = [
        ("level", ["cluster", "nodes"].map(str::to_owned).into()),
        ("namespace", namespaces),
        ("product", products),
        ("card", workloads),
        ("healthy", [String::new()].into()),
    ];
    all.into_iter().flat_map(|(by, names)| names.into_iter().take(3).map(move |name| PartId::Group { by: by.to_owned(), name })).collect()
}

#[test]
fn the_rules_hold_for_every_fixture() {
    let inputs = entries("tests/rules").into_iter().flat_map(entries).filter(|it| it.extension().is_some_and(|ending| ending == "txt"));
    let found: Vec<String> = inputs.flat_map(|it| broken_rules(&it.display().to_string(), &read(fixture(&it).0))).collect();
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn the_rules_hold_for_every_recording() {
    let inputs: Vec<_> = entries("lab/recordings").into_iter().filter(|it| it.to_string_lossy().ends_with(".txt.gz")).collect();
    let found: Vec<String> =
        inputs.iter().flat_map(|it| broken_rules(&it.display().to_string(), &read(std::fs::read(it).unwrap()))).collect();
    assert!(inputs.len() > 100 && found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn nothing_that_a_simulation_stops_is_green() {
    let (mut found, mut stopped_cards) = (Vec::new(), 0);
    for (name, report) in clusters().iter().filter(|(_, it)| it.cluster.pods.len() <= MAX_PODS) {
        for node in report.cluster.nodes.keys() {
            let course = course(&report.cluster, &[Failure::new(What::Power, node)]);
            let objects = std::iter::once(ObjectRef::node(node.as_str())).chain(course.affected.iter().cloned()).collect();
            let request = DiagramRequest { objects, ..on_a_laptop(None) };
            let drawn = draw(report, &request);
            let mut of = BTreeMap::new();
            for moment in &course.moments {
                for (id, fate) in &moment.touched {
                    of.insert(id.clone(), *fate);
                }
                let fails = |id: &ObjectRef| matches!(of.get(id), Some(Fate::Stopped | Fate::CutOff | Fate::Out | Fate::Stuck));
                let fates = Fates::new(of.clone(), false);
                let scene = simulated(&drawn, &fates);
                let cells = scene.parts.iter().flat_map(|it| &it.cells).flat_map(|it| &it.of);
                found.extend(cells.filter(|(id, health)| fails(id) && *health == Health::Ok).map(|(id, _)| format!("{name}: {id:?}")));
                let green = scene.parts.iter().filter(|it| it.health == Health::Ok && it.objects.iter().any(fails));
                found.extend(green.map(|it| format!("{name}: {:?}", it.id)));
                let into_stopped = scene.edges.iter().filter(|it| it.health < Health::Look && fates.is_off(part(&scene, &it.to)));
                found.extend(into_stopped.map(|it| format!("{name}: the arrow to {:?}", it.to)));
                stopped_cards += scene.parts.iter().filter(|it| it.is_card() && fates.is_off(it)).count();
            }
            found.extend(
                [false_arrows(report, &drawn), lost_parts(report, &drawn, &request)].concat().iter().map(|it| format!("{name}: {it}")),
            );
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
    assert!(stopped_cards > 20, "{stopped_cards}");
}
