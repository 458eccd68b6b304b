//! The column of each card on a map, and the titles of the columns.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_model::component::Role;

use crate::diagram::map::arrows::Arrow;
use crate::diagram::map::inventory::Item;
use crate::layered::Column;
use crate::scene::Symbol;

/// The last words of the names of front ends.
const FRONT_ENDS: [&str; 5] = ["frontend", "ui", "web", "webapp", "www"];

/// The columns that join the applications where the width is short, the fewest first.
pub(super) const JOINED: [&[Column]; 3] = [&[], &[Column::FrontEnd], &[Column::Services, Column::FrontEnd, Column::Data, Column::Needs]];

/// A card has the column of its role, unless that is `joined`, or an arrow would then lead backwards.
pub(super) fn columns(items: &[&Item], arrows: &[&Arrow], joined: &[Column]) -> Vec<Column> {
    let mut columns: Vec<Column> = items.iter().map(|item| of_role(item)).collect();
    for at in callers(items, arrows) {
        columns.get_mut(at).into_iter().for_each(|column| *column = Column::Callers);
    }
    // Beside a column of Services, a line to a store would have to pass the applications.
    let joined = if items.iter().any(|item| item.is_unfolded_service) { &[Column::FrontEnd, Column::Data] } else { joined };
    for column in columns.iter_mut().filter(|column| joined.contains(column)) {
        *column = Column::Applications;
    }
    let is_movable = |at: usize| items.get(at).is_some_and(|item| !item.is_outside && item.card.symbol != Symbol::Entry);
    while let Some(at) = arrows.iter().find_map(|arrow| misplaced(&columns, arrow).filter(|at| is_movable(*at))) {
        columns.get_mut(at).into_iter().for_each(|column| *column = Column::Applications);
    }
    columns
}

fn of_role(item: &Item) -> Column {
    let is_front_end = || item.card.title().rsplit('-').next().is_some_and(|word| FRONT_ENDS.contains(&word));
    match item.card.symbol {
        _ if item.is_outside => Column::Outside,
        Symbol::Entry | Symbol::Role(Role::Ingress) => Column::Entry,
        Symbol::Service => Column::Services,
        Symbol::Workload if is_front_end() => Column::FrontEnd,
        Symbol::Database | Symbol::Queue => Column::Data,
        Symbol::Config | Symbol::Secret | Symbol::Volume => Column::Needs,
        _ => Column::Applications,
    }
}

/// The end of a backward arrow that belongs among the applications: a front end that they call, or a store that calls them.
fn misplaced(columns: &[Column], arrow: &Arrow) -> Option<usize> {
    let (from, to) = (*columns.get(arrow.from)?, *columns.get(arrow.to)?);
    if from <= to || !from.is_in_frame() || !to.is_in_frame() {
        return None;
    }
    match (from.cmp(&Column::Applications), to.cmp(&Column::Applications)) {
        (_, std::cmp::Ordering::Less) => Some(arrow.to),
        (_, std::cmp::Ordering::Equal) => Some(arrow.from),
        _ => None,
    }
}

/// The outsiders that lead into the frame, and to which nothing inside leads.
fn callers(items: &[&Item], arrows: &[&Arrow]) -> Vec<usize> {
    let reached = |ends: fn(&Arrow) -> (usize, usize)| {
        let mut is_reached: Vec<bool> = items.iter().map(|item| !item.is_outside).collect();
        while let Some((_, to)) = arrows
            .iter()
            .map(|arrow| ends(arrow))
            .find(|(from, to)| is_reached.get(*from) == Some(&true) && is_reached.get(*to) == Some(&false))
        {
            is_reached.get_mut(to).into_iter().for_each(|own| *own = true);
        }
        is_reached
    };
    let (is_called, calls) = (reached(|arrow| (arrow.from, arrow.to)), reached(|arrow| (arrow.to, arrow.from)));
    (0..).zip(calls.into_iter().zip(is_called)).filter(|(_, (calls, is_called))| *calls && !is_called).map(|(at, _)| at).collect()
}

pub(super) fn title(column: Column, members: &[&Item]) -> Text {
    let is_store = |item: &&Item| matches!(item.card.symbol, Symbol::Database | Symbol::Queue);
    match column {
        Column::Callers => text!("Called by", "调用方"),
        Column::Entry => text!("Entry", "入口"),
        Column::Services => text!("Services", "Service"),
        Column::FrontEnd => text!("Front end", "前端"),
        Column::Applications if members.iter().any(is_store) => text!("Workloads", "工作负载"),
        Column::Applications => text!("Applications", "应用"),
        Column::Data => text!("Data", "数据"),
        Column::Needs => text!("What they need", "所需资源"),
        Column::Outside if members.iter().all(|item| item.is_awaited) => text!("What they wait for", "它们在等什么"),
        Column::Outside => text!("Outside", "外部"),
    }
}
