//! [`Comparison`] → JSON for programs.

use porthole_base::i18n::Lang;
use porthole_diagnose::recovery::outcome::Outcome;
use porthole_explain::compare::comparison::{Chapter, Comparison, Difference, KnownBy, ObjectChange, OnlyInOne, Point, SameCluster, Trend};
use serde_json::{Value, json};

use crate::json::{evidence, object};
use crate::line::Quote;
use crate::words::severity_id;

/// The whole comparison; `names` are those of the older and the newer text.
pub fn compared_json(it: &Comparison, names: (&str, &str), lang: Lang, quote: Quote<'_>) -> Value {
    json!({
        "schema": 1,
        "older": names.0,
        "newer": names.1,
        "order_known_by": match it.known_by {
            KnownBy::Given => "given",
            KnownBy::Ages => "ages",
            KnownBy::Stamps => "instants",
        },
        "same_cluster": match it.kin {
            SameCluster::Same => Some(true),
            SameCluster::Different => Some(false),
            SameCluster::Untold => None,
        },
        "trend": trend(it.trend),
        "headline": it.headline.get(lang),
        "incidents": it.story.iter().map(|it| chapter(it, lang, quote)).collect::<Vec<_>>(),
        "changes": it.differences.iter().map(|it| difference(it, lang, quote)).collect::<Vec<_>>(),
        "not_comparable": it.unseen.iter().map(|it| unseen(it, lang)).collect::<Vec<_>>(),
    })
}

fn trend(trend: Trend) -> &'static str {
    match trend {
        Trend::Worse => "worse",
        Trend::Better => "better",
        Trend::Neutral => "neutral",
    }
}

fn fate(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::New => "new",
        Outcome::Worse => "worse",
        Outcome::Unchanged => "unchanged",
        Outcome::Eased => "better",
        Outcome::Resolved => "over",
        Outcome::FirstShown => "not-shown-before",
        Outcome::Gone => "gone",
        _ => "not-shown-now",
    }
}

fn chapter(it: &Chapter, lang: Lang, quote: Quote<'_>) -> Value {
    json!({
        "fate": fate(it.fate),
        "trend": trend(it.trend),
        "severity": severity_id(it.severity),
        "headline": it.headline.get(lang),
        "findings": it.points.iter().map(|it| point(it, lang, quote)).collect::<Vec<_>>(),
    })
}

fn point(it: &Point, lang: Lang, quote: Quote<'_>) -> Value {
    json!({
        "fate": fate(it.fate),
        "what": it.what.get(lang),
        "objects": it.objects.iter().map(object).collect::<Vec<_>>(),
        "before": it.before.iter().map(|it| evidence(it, lang, quote)).collect::<Vec<_>>(),
        "after": it.after.iter().map(|it| evidence(it, lang, quote)).collect::<Vec<_>>(),
    })
}

fn difference(it: &Difference, lang: Lang, quote: Quote<'_>) -> Value {
    json!({
        "fate": match it.fate {
            ObjectChange::Appeared => "appeared",
            ObjectChange::Vanished => "vanished",
            ObjectChange::Replaced => "replaced",
            ObjectChange::Changed => "changed",
        },
        "trend": trend(it.trend),
        "name": it.name,
        "objects": it.objects.iter().map(object).collect::<Vec<_>>(),
        "what": it.what.get(lang),
        "fields": it.fields.iter().map(|it| json!({ "name": it.name, "from": it.from, "to": it.to })).collect::<Vec<_>>(),
        "before": it.before.iter().map(|it| evidence(it, lang, quote)).collect::<Vec<_>>(),
        "after": it.after.iter().map(|it| evidence(it, lang, quote)).collect::<Vec<_>>(),
    })
}

fn unseen(it: &OnlyInOne, lang: Lang) -> Value {
    let only_in = if it.in_newer { "newer" } else { "older" };
    json!({ "only_in": only_in, "kind": it.kind.name(), "count": it.count, "what": it.what.get(lang), "command": it.command })
}
