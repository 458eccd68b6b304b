//! `porthole whatif`: the single points of failure, or the effects of a given failure.

use anstream::ColorChoice;
use porthole::base::i18n::{Lang, Phrase};
use porthole::export::whatif;
use porthole::whatif::course;
use porthole::whatif::failure::read;
use porthole::whatif::ranking::single_points;

use crate::options::{Diagnose, Format};
use crate::{analyzed, fail, look_up, print};

/// Prints the effects of `failures`, or the single points of failure if it is empty.
pub fn whatif(options: &Diagnose, failures: &str, lang: Lang) -> u8 {
    let (_, report) = match analyzed(&options.paths, &options.masks, lang) {
        Ok(it) => it,
        Err(code) => return code,
    };
    let (blocks, json) = if failures.is_empty() {
        let (points, tried) = single_points(&report.cluster);
        (whatif::ranking(&points, tried, lang), whatif::ranking_json(&points, tried, lang))
    } else {
        let course = match read(&report.cluster, failures) {
            Ok(failures) => course(&report.cluster, &failures),
            Err(problem) => return fail(&problem, lang),
        };
        (whatif::course(&course, lang), whatif::course_json(&course, lang))
    };
    if options.format != Format::Json {
        return look_up(&blocks, options.format, lang);
    }
    match serde_json::to_string_pretty(&json) {
        Ok(page) => print(&(page + "\n"), ColorChoice::Never, 0),
        Err(error) => fail(&Phrase::untranslated(error.to_string()), lang),
    }
}
