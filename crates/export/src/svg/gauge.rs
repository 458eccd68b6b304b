//! Paints the etcd ring: its members, the quorum, and how many more members may fail.

use porthole_base::i18n::Lang;
use porthole_base::order::SharedSort;
use porthole_layout::diagram::chips::SMALL;
use porthole_layout::geometry::{Point, Rect};
use porthole_layout::measure::{BOLD, HEAVY, ems};
use porthole_layout::scene::{Gauge, Health, Part, Scene};
use porthole_model::part::PartId;
use porthole_model::topology::Quorum;

use crate::captions;
use crate::svg::chip::fit;
use crate::svg::shapes::{circle, n, path, rect, text};
use crate::svg::tree::{Svg, svg};

const SEGMENT: f32 = 28.0;
const SEGMENT_GAP: f32 = 8.0;
/// Up to this height, the text is on one line.
const ONE_LINE: f32 = 44.0;

/// The state of an etcd member.
#[derive(Clone, Copy, PartialEq)]
enum Member {
    Alive,
    /// Its node has stopped reporting, so its status may be stale.
    Silent,
    Down,
}

impl Member {
    /// The CSS classes of its bead and of the symbol in the bead.
    fn classes(self) -> (&'static str, &'static str) {
        match self {
            Self::Alive => ("dg-bead", "dg-bead-mark"),
            Self::Silent => ("dg-bead is-unheard", "dg-bead-mark is-unheard"),
            Self::Down => ("dg-bead is-gone", "dg-bead-mark is-gone"),
        }
    }
}

pub(crate) fn gauge(scene: &Scene, part: &Part, gauge: &Gauge, lang: Lang) -> Svg {
    let (r, quorum) = (part.rect, gauge.quorum);
    let mut members: Vec<(Point, Member)> = scene
        .edges
        .iter()
        .filter(|it| it.to == PartId::Quorum)
        .filter_map(|it| Some((*it.points.last()?, member(it.health, quorum))))
        .collect();
    members.order_by(|a, b| a.0.x.total_cmp(&b.0.x));
    let (alive, mut needed) = captions::quorum(quorum);
    if let Some(loss) = &gauge.warning {
        needed = porthole_base::phrase!("{needed}: {loss}", "{needed}：{loss}", needed = needed, loss = loss);
    }
    let (alive, needed) = (alive.get(lang), needed.get(lang));
    let bar = bar_width(quorum.members);
    let (x, middle) = (r.x + 22.0, r.center().y);
    let words = if r.h > ONE_LINE {
        svg![
            text("dg-quorum", x, middle - 1.0, fit(alive, r.w - 36.0, BOLD)),
            text("dg-quorum-more", x, middle + 17.0, fit(needed, r.w - 36.0, BOLD))
        ]
    } else {
        let has_bar = r.w >= bar + (ems(alive) + ems(needed)) * BOLD + 70.0;
        let x = if has_bar { x + bar + 14.0 } else { x };
        let after = x + ems(alive) * BOLD + 12.0;
        svg![
            has_bar.then(|| majority(Point { x: r.x + 22.0, y: middle - 6.0 }, quorum)),
            text("dg-quorum", x, middle + 6.0, fit(alive, r.right() - x - 16.0, BOLD)),
            text("dg-quorum-more", after, middle + 6.0, fit(needed, r.right() - after - 12.0, SMALL * HEAVY))
        ]
    };
    svg![
        rect("dg-ring-body", r, r.h / 2.0),
        ring(r, &members),
        words,
        members
            .iter()
            .map(|(at, member)| if is_tight(&members) { circle(member.classes().0, at.x, at.y, 2.0) } else { bead(*at, *member) })
            .collect::<Svg>()
    ]
}

/// A member's state, from the health of its edge to the ring. If all members count as alive, none is shown as unknown.
fn member(health: Health, quorum: Quorum) -> Member {
    match health {
        Health::Broken => Member::Down,
        Health::Unknown if quorum.alive < quorum.members => Member::Silent,
        _ => Member::Alive,
    }
}

/// The arcs of the ring. An arc is drawn as broken if a member next to it is not alive.
fn ring(r: Rect, members: &[(Point, Member)]) -> Svg {
    let class = |lives: bool| if lives { "dg-ring" } else { "dg-ring is-gone" };
    let Some((first, last)) = members.first().zip(members.last()) else { return Svg::default() };
    let mut arcs: Vec<Svg> = members
        .windows(2)
        .filter_map(|pair| match pair {
            [a, b] => Some(path(class(a.1 == Member::Alive && b.1 == Member::Alive), format!("M{} {}H{}", n(a.0.x), n(r.y), n(b.0.x)))),
            _ => None,
        })
        .collect();
    let radius = n(r.h / 2.0);
    let (left, right, middle) = (n(r.x + r.h / 2.0), n(r.right() - r.h / 2.0), n(r.center().x));
    let half = |from: &Point, turn: &str, sweep: u8| {
        format!("M{} {}H{turn}A{radius} {radius} 0 0 {sweep} {turn} {}H{middle}", n(from.x), n(r.y), n(r.bottom()))
    };
    arcs.push(path(class(first.1 == Member::Alive), half(&first.0, &left, 0)));
    arcs.push(path(class(last.1 == Member::Alive), half(&last.0, &right, 1)));
    Svg::List(arcs)
}

/// Whether the members are too close together for full beads, as when they come from several rows of nodes.
fn is_tight(members: &[(Point, Member)]) -> bool {
    members.windows(2).any(|pair| matches!(pair, [a, b] if b.0.x - a.0.x < 16.0))
}

fn bead(at: Point, member: Member) -> Svg {
    let (x, y) = (at.x, at.y);
    let mark = match member {
        Member::Alive => format!("M{} {}l2.3 2.4 4.5-5", n(x - 3.4), n(y + 0.3)),
        Member::Silent => format!("M{} {}a2.4 2.4 0 1 1 3.4 2.2c-.8 .4-1.1 .8-1.1 1.6M{} {}v.2", n(x - 2.3), n(y - 1.8), n(x), n(y + 4.1)),
        Member::Down => format!("M{} {}l5.4 5.4m0-5.4l-5.4 5.4", n(x - 2.7), n(y - 2.7)),
    };
    let (class, mark_class) = member.classes();
    svg![circle(class, x, y, 7.5), path(mark_class, mark)]
}

fn bar_width(members: u32) -> f32 {
    members as f32 * (SEGMENT + SEGMENT_GAP) - SEGMENT_GAP
}

/// A bar with one segment per member, live ones first, and a line at the quorum.
fn majority(at: Point, Quorum { members, alive, needed }: Quorum) -> Svg {
    let segment = |i: u32| Rect { x: at.x + i as f32 * (SEGMENT + SEGMENT_GAP), y: at.y, w: SEGMENT, h: 13.0 };
    svg![
        (0..members).map(|i| rect(if i < alive { "dg-segment" } else { "dg-segment is-gone" }, segment(i), 4.0)).collect::<Svg>(),
        path("dg-majority", format!("M{} {}v21", n(segment(needed).x - SEGMENT_GAP / 2.0), n(at.y - 4.0)))
    ]
}
