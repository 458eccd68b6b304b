//! Severity, confidence and trend, always shown by text as well as by colour.

use porthole_base::i18n::Text;
use porthole_diagnose::result::finding::{Confidence, Severity};
use porthole_explain::compare::comparison::Trend;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::strings as incidents;

pub(crate) const fn severity_text(severity: Severity) -> Text {
    match severity {
        Severity::Critical => incidents::CRITICAL,
        Severity::Warning => incidents::WARNING,
        Severity::Info => incidents::INFO,
    }
}

pub(crate) const fn severity_class(severity: Severity) -> &'static str {
    match severity {
        Severity::Critical => "is-broken",
        Severity::Warning => "is-look",
        Severity::Info => "is-info",
    }
}

pub(crate) const fn confidence_text(confidence: Confidence) -> Text {
    match confidence {
        Confidence::Certain => incidents::CERTAIN,
        Confidence::Likely => incidents::LIKELY,
        Confidence::Possible => incidents::POSSIBLE,
    }
}

/// The icon of a severity, with its name for screen readers.
pub(crate) fn severity_mark(app: &App, severity: Severity) -> Html {
    html! {
        <span class={classes!("severity", severity_class(severity))}>
            { icon(Glyph::of_severity(severity)) }
            <span class="sr-only">{ app.t(severity_text(severity)) }</span>
        </span>
    }
}

pub(crate) fn confidence_tag(app: &App, confidence: Confidence) -> Html {
    html! { <span class="tag">{ app.t(confidence_text(confidence)) }</span> }
}

/// The CSS class for a trend.
pub(crate) fn trend_class(trend: Trend) -> &'static str {
    match trend {
        Trend::Worse => "is-broken",
        Trend::Better => "is-ok",
        Trend::Neutral => "is-info",
    }
}
