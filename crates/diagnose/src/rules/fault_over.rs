//! An incident of an earlier output is resolved, not confirmed yet, or gone. That takes two diagnoses, so `recovery` writes these notes.

use crate::prelude::*;
use crate::texts::rules_fault_over as texts;

pub(super) const RULE: Rule = Rule { summary: texts::summary(), needs: "the same command twice", depth: Depth::State, ..Rule::DEFAULT };
