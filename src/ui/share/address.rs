//! Builds the link to a shared diagnosis.

use std::rc::Rc;

use crate::link::{COMFORTABLE, Handover};
use crate::redact::aliases::HideOptions;
use crate::ui::context::App;
use crate::ui::incidents::headline_strings;
use crate::ui::route::Route;
use crate::ui::widgets::link_field::whole;

/// The link to share, and whether it is a full URL. A page opened from a file has only the fragment.
pub(super) fn address(app: &App, shared: &Handover) -> (Rc<str>, bool) {
    let mut route = app.state.route();
    if app.state.hide != HideOptions::default() || !app.services.client.masks().is_empty() || route.set.is_some() {
        // The selection and the search could reveal masked names, or the answers to homework.
        route = Route { view: route.view, grouping: route.grouping, set: route.set, lang: route.lang, ..Route::default() };
    }
    whole(&Route { payload: Some(shared.payload.as_str().into()), ..route })
}

/// The last line of a summary: the link, or advice if it is too long. Empty if the page has no public URL.
pub fn summary_link(app: &App, shared: &Handover) -> String {
    let (address, opens) = address(app, shared);
    match (opens, address.len() > COMFORTABLE) {
        (false, _) => String::new(),
        (true, true) => app.t(headline_strings::LONG).to_owned(),
        (true, false) => address.to_string(),
    }
}
