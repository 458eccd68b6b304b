//! Converts between the state and a [`Route`].

use porthole_layout::request::Grouping;
use porthole_share::MOST;
use porthole_teach::drill::payload::is_drill;

use crate::ui::route::Route;
use crate::ui::state::AppState;
use crate::ui::state::view::View;
use crate::ui::table::state::TableState;

impl AppState {
    /// The route for the current state.
    pub fn route(&self) -> Route {
        if let Some(drill) = &self.drill {
            let payload = Some(drill.payload.clone()).filter(|it| it.len() <= MOST);
            return Route { payload, reference: self.reference.clone(), lang: Some(self.lang), ..Route::default() };
        }
        let view = self.analysis.is_some().then_some(self.view);
        let shown = |it: bool| it && view.is_some();
        Route {
            payload: self.payload.clone(),
            view,
            grouping: Some(self.grouping).filter(|it| shown(*it != Grouping::default())),
            toggled: if shown(true) { self.toggled.clone() } else { Vec::new() },
            table: Some(self.table.chosen()).filter(|it| shown(*it != TableState::default())),
            find: self.query().filter(|_| shown(true)).map(str::to_owned),
            look: self.look.filter(|_| shown(true)),
            set: (view == Some(View::Lesson)).then_some(self.homework.set),
            class: self.class_route().filter(|_| shown(self.view == View::Lesson || self.class.is_some() || self.is_class_paused())),
            failures: self.whatif.as_ref().filter(|_| shown(true)).map(|it| it.failures.clone()),
            selection: self.selected.clone(),
            reference: self.reference.clone(),
            lang: Some(self.lang),
        }
    }

    /// Applies a route, as after Back or Forward. The language is kept, because older history entries name the one before a switch.
    pub(crate) fn follow(&mut self, route: Route) {
        let alone = route.only_refers();
        self.reference = route.reference;
        if alone {
            return self.find.clear();
        }
        // A drill leaves the state underneath it unchanged.
        if route.payload.as_deref().is_some_and(is_drill) {
            return;
        }
        self.drill = None;
        self.view = route.view.unwrap_or_default();
        self.grouping = route.grouping.unwrap_or_default();
        self.find = route.find.unwrap_or_default();
        self.look = route.look;
        self.follow_set(route.set);
        self.follow_class(route.class);
        if self.toggled != route.toggled {
            self.chosen_namespace = None;
        }
        self.toggled = route.toggled;
        self.follow_failures(route.failures);
        let table = route.table.unwrap_or_default();
        // Keep the scroll position unless the table's settings have changed.
        if table != self.table.chosen() {
            self.table = table;
        }
        self.selected = route.selection.filter(|part| self.analysis.as_ref().is_none_or(|analysis| analysis.knows(part)));
    }
}
