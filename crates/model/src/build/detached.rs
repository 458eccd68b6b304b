//! A builder in a form that can be sent to another thread. The context of a part cannot, because it holds `Rc`.

use std::rc::Rc;

use porthole_base::command_line::CommandLine;
use porthole_read::parse::correction::CorrectedFields;
use porthole_read::parse::format::{Context, Typed};
use porthole_read::parse::unit_report::UnitReport;

use crate::build::Builder;
use crate::build::logs::Logs;
use crate::build::observed::Observed;
use crate::build::part::Part;
use crate::build::specs::Specs;
use crate::observations::Cautions;

/// What a builder has read.
pub struct Detached {
    parts: Vec<Part<ContextChange>>,
    seen: Vec<Observed>,
    logs: Logs,
    cautions: Cautions,
    specs: Specs,
    units: Vec<(u32, UnitReport)>,
    program: String,
    first_program: Option<usize>,
    roots: Vec<(String, Self)>,
}

/// The context of a part. Values that it shares with the previous part are left out, and are shared again afterwards.
struct ContextChange {
    command: Option<Box<CommandLine>>,
    path: Option<String>,
    typed: Option<Typed>,
    correction: Option<Box<CorrectedFields>>,
    command_seen: bool,
}

impl Builder {
    pub fn detach(self) -> Detached {
        let Self {
            parts,
            seen,
            logs,
            cautions,
            specs,
            units,
            program,
            first_program,
            roots,
            successive: _,
            is_partial: _,
            budget: _,
            counted: _,
        } = self;
        let mut previous = Context::default();
        let mut change = |context: Context| {
            let change = ContextChange {
                command: (!Rc::ptr_eq(&context.asked, &previous.asked)).then(|| Box::new((*context.asked).clone())),
                path: (!Rc::ptr_eq(&context.path, &previous.path)).then(|| context.path.to_string()),
                typed: (!Rc::ptr_eq(&context.typed, &previous.typed)).then(|| (*context.typed).clone()),
                correction: context.correction.as_deref().cloned().map(Box::new),
                command_seen: context.command_seen,
            };
            previous = context;
            change
        };
        let parts = parts.into_iter().map(|part| part.map_context(&mut change)).collect();
        let roots = roots.into_iter().map(|(root, builder)| (root, builder.detach())).collect();
        Detached { parts, seen, logs, cautions, specs, units, program, first_program, roots }
    }
}

impl Detached {
    pub fn attach(self) -> Builder {
        let Self { parts, seen, logs, cautions, specs, units, program, first_program, roots } = self;
        let mut current = Context::default();
        let mut context = |change: ContextChange| {
            current = Context {
                asked: change.command.map_or_else(|| Rc::clone(&current.asked), Rc::from),
                path: change.path.map_or_else(|| Rc::clone(&current.path), Rc::from),
                typed: change.typed.map_or_else(|| Rc::clone(&current.typed), Rc::new),
                correction: change.correction.map(Rc::from),
                command_seen: change.command_seen,
            };
            current.clone()
        };
        let parts = parts.into_iter().map(|part| part.map_context(&mut context)).collect();
        let roots = roots.into_iter().map(|(root, detached)| (root, detached.attach())).collect();
        Builder { parts, seen, logs, cautions, specs, units, program, first_program, roots, ..Builder::default() }
    }
}
