//! A Service with a line to each of its pods, where a request names them with [`PartId::backends`].

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;

use crate::canvas::Canvas;
use crate::diagram::card::pods::of_pod;
use crate::diagram::chips::{HEADING, HIGH, PAD, group, words};
use crate::diagram::fit::Band;
use crate::edge_purpose::EdgePurpose;
use crate::geometry::{Point, Rect};
use crate::health::{Ranked, object_health};
use crate::scene::{Caption, Content, Drawn, Edge, Health, Part, Symbol, Texts};

/// Room for the lines at the left of the pods.
const INDENT: f32 = 64.0;
const ROW_GAP: f32 = 14.0;
const MAX_WIDTH: f32 = 620.0;

/// The band with one Service and its pods.
pub(super) struct Backends {
    namespace: String,
    service: Part,
    pods: Vec<Part>,
}

impl Backends {
    /// The Service whose backends are among `parts`, with the pods among them; `None` if there is none.
    pub(crate) fn new(report: &Ranked<'_>, parts: &[PartId]) -> Option<Self> {
        let cluster = &report.cluster;
        let objects = || parts.iter().filter_map(|it| if let PartId::Pod(id) = it { Some(id) } else { None });
        let id = objects().find(|it| it.kind == Kind::Service && parts.contains(&PartId::backends(it)))?;
        let title = |kind: &str, object: &ObjectRef| Caption::Verbatim(format!("{kind} {}", object.name));
        let texts = Texts::with_details(title("Service", id), [words(phrase!("one stable address", "一个固定的地址"))]);
        let service = Part {
            health: object_health(report, id, Health::Ok),
            presence: if cluster.others.contains_key(id) { Drawn::Seen } else { Drawn::Inferred },
            objects: vec![id.clone()],
            ..Part::new(PartId::Pod(id.clone()), Content::Chip(texts))
        };
        let mut pods = Vec::new();
        for pod in objects().filter_map(|it| cluster.pods.get(it)) {
            let mut card = of_pod(report, title("Pod", &pod.id), Symbol::Workload, pod);
            card.state = card.state.or_else(|| pod.status.as_ref().map(|status| Caption::Verbatim(status.value.clone())));
            pods.push(card.chip());
        }
        Some(Self { namespace: id.namespace.clone().unwrap_or_default(), service, pods })
    }
}

impl Band for Backends {
    fn draw(&self, _: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        let name = &self.namespace;
        let title = if name.is_empty() {
            phrase!("Applications", "应用")
        } else {
            phrase!("Namespace {name}", "命名空间 {name}", name = name)
        };
        let w = width.min(MAX_WIDTH);
        let area = Rect { x: ((width - w) / 2.0).floor(), y: 0.0, w, h: 0.0 };
        let band = canvas.add(None, area, Part::band(group("namespace", name), words(title)));
        let service = Rect { x: area.x + PAD, y: HEADING, w: w - 2.0 * PAD - INDENT, h: HIGH };
        canvas.add(Some(band), service, self.service.clone());
        let (trunk, mut bottom) = (service.x + INDENT / 3.0, service.bottom());
        for pod in &self.pods {
            let rect = Rect { x: service.x + INDENT, y: bottom + ROW_GAP, ..service };
            canvas.add(Some(band), rect, pod.clone());
            let y = rect.center().y;
            let points = vec![Point { x: trunk, y: service.bottom() }, Point { x: trunk, y }, Point { x: rect.x, y }];
            let (from, to) = (self.service.id.clone(), pod.id.clone());
            canvas.connect(Edge { from, to, points, health: Health::Ok, label: None, purpose: Some(purpose()) });
            bottom = rect.bottom();
        }
        canvas.stretch(band, bottom + PAD);
        canvas
    }
}

fn purpose() -> Caption {
    Caption::Talks { what: EdgePurpose::Spread, port: String::new(), is_configured: false }
}
