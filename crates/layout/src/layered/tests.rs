//! Every graph is drawn inside its width, without overlaps, and with no line through a card.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;

fn graphs() -> impl Strategy<Value = (Vec<Node>, Vec<Edge>)> {
    let column = prop::sample::select(vec![
        Column::Callers,
        Column::Entry,
        Column::Applications,
        Column::Applications,
        Column::Data,
        Column::Outside,
    ]);
    let node = (110..250_u8, 40..120_u8, column).prop_map(|(w, h, column)| Node { size: Size { w: w.into(), h: h.into() }, column });
    prop::collection::vec(node, 2..30).prop_flat_map(|nodes| {
        let pairs = prop::collection::btree_set((0..nodes.len(), 0..nodes.len()), 0..=nodes.len() * 3 / 2);
        (
            Just(nodes),
            pairs.prop_map(|all| {
                all.into_iter().filter(|(a, b)| a != b).map(|(from, to)| Edge { from, to, class: 0, label: 0.0 }).collect()
            }),
        )
    })
}

fn spacing(width: f32) -> Spacing {
    Spacing { width, within: 12.0, between: (32.0, 90.0), apart: 12.0, frame: (20.0, 20.0), title: 0.0, height: 300.0 }
}

/// No outsider is in the smallest rectangle around the other cards.
fn check_frame(drawing: &Drawing, nodes: &[Node]) {
    let cards = |is_outside: bool| {
        drawing.cards.iter().zip(nodes).filter(move |(_, node)| node.column.is_in_frame() != is_outside).map(|(card, _)| *card)
    };
    if let Some(frame) = cards(false).reduce(Rect::union) {
        assert!(cards(true).all(|card| !card.overlaps(frame)), "{drawing:?}");
    }
}

fn check(drawing: &Drawing, edges: &[Edge], width: f32) {
    let whole = Rect { x: 0.0, y: 0.0, w: drawing.size.w, h: drawing.size.h };
    assert!(whole.w <= width, "{whole:?}");
    for (at, card) in drawing.cards.iter().enumerate() {
        assert!(whole.contains(*card) && drawing.cards[..at].iter().all(|it| !it.overlaps(*card)), "{card:?}");
    }
    for (line, edge) in drawing.lines.iter().zip(edges) {
        let touches = |card: usize, at: Point| drawing.cards[card].contains(Rect { x: at.x, y: at.y, w: 0.0, h: 0.0 });
        assert!(touches(edge.from, line[0]) && touches(edge.to, line[line.len() - 1]), "{line:?}");
        for pair in line.windows(2) {
            let (a, b) = (pair[0], pair[1]);
            let stretch = Rect { x: a.x.min(b.x), y: a.y.min(b.y), w: (a.x - b.x).abs(), h: (a.y - b.y).abs() };
            assert!(drawing.cards.iter().all(|it| !it.overlaps(stretch)), "{line:?}");
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 96, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_graph_is_drawn_cleanly((nodes, edges) in graphs(), width in 300..1500_u16) {
        let spacing = spacing(width.into());
        let drawing = downwards(&nodes, &edges, spacing);
        check(&drawing, &edges, spacing.width);
        check_frame(&drawing, &nodes);
        prop_assert_eq!(&drawing, &downwards(&nodes, &edges, spacing));
        if let Some(drawing) = Rightwards::new(&nodes, &edges, spacing).map(|layers| layers.draw(&edges)) {
            check(&drawing, &edges, spacing.width);
        check_frame(&drawing, &nodes);
        }
    }
}

/// The column of each card, counted from the left.
fn columns(nodes: &[Column], edges: &[(usize, usize)]) -> Vec<usize> {
    let size = Size { w: 100.0, h: 40.0 };
    let nodes: Vec<Node> = nodes.iter().map(|&column| Node { size, column }).collect();
    let edges: Vec<Edge> = edges.iter().map(|&(from, to)| Edge { from, to, class: 0, label: 0.0 }).collect();
    let cards = Rightwards::new(&nodes, &edges, spacing(900.0)).unwrap().draw(&edges).cards;
    let mut lefts: Vec<f32> = cards.iter().map(|card| card.x).collect();
    lefts.sort_by(f32::total_cmp);
    lefts.dedup();
    cards.iter().map(|card| lefts.iter().filter(|left| **left < card.x).count()).collect()
}

#[test]
fn columns_keep_their_order_with_and_without_edges() {
    let [entry, app, data] = [Column::Entry, Column::Applications, Column::Data];
    assert_eq!(columns(&[data, app, entry, app], &[]), [2, 1, 0, 1], "no edges");
    assert_eq!(columns(&[app, app, entry], &[(0, 1), (1, 2), (2, 0)]), [1, 2, 0], "a cycle starts at its entry");
    assert_eq!(columns(&[entry, app, data, app, data], &[(0, 1), (1, 2), (3, 4)]), [0, 1, 2, 1, 2], "two groups share their columns");
    assert_eq!(columns(&[app, app, data], &[(0, 1), (0, 2)]), [0, 1, 2], "a store shares no layer with an application");
    assert_eq!(columns(&[Column::Callers, app, data, Column::Outside], &[(0, 1), (1, 3)]), [0, 1, 2, 3], "outsiders are at both sides");
    let crowded = columns(&[[entry, app, data].as_slice(), &[app; 9]].concat(), &[(0, 1)]);
    assert_eq!((crowded[2], crowded.iter().max()), (3, Some(&3)), "a high column gets a second layer");
}
