//! The states of units without their names, which are in the command.
//!
//! ```text
//! $ systemctl is-active kubelet containerd
//! inactive
//! active
//! ```

use porthole_base::phrase;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::unit::{UnitReader, active_state};

pub(super) const FORMAT: UnitStates = UnitStates;

pub(super) struct UnitStates;

/// The units in a `systemctl` command that prints their states.
pub(super) fn units_of(command: &str) -> Vec<&str> {
    let Some((_, arguments)) = command.split_once("systemctl ") else { return Vec::new() };
    let arguments = arguments.split(['|', ';', '&', '>']).next().unwrap_or_default();
    let mut words = arguments.split_whitespace().map(|it| it.trim_matches(['"', '\'']));
    if !words.any(|word| matches!(word, "is-active" | "is-failed" | "status" | "show")) {
        return Vec::new();
    }
    words.filter(|it| it.starts_with(|c: char| c.is_ascii_lowercase())).collect()
}

/// The state on a line: alone, or as `systemctl status | grep Active` and `systemctl show` print it.
fn state(line: &str) -> Option<&str> {
    let line = line.trim();
    let labelled = line.strip_prefix("Active: ").or_else(|| line.strip_prefix("ActiveState="));
    labelled.or(Some(line).filter(|it| !it.contains(' '))).filter(|it| active_state(it).is_some())
}

impl Format for UnitStates {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        state(look.text(0)).is_some() && !units_of(&context.typed.text).is_empty()
    }

    fn open(&self, _look: Lookahead<'_>, context: &Context) -> Opened {
        Opened::Lines(Box::new(States { context: context.clone(), units: UnitReader::default(), rows: 0 }))
    }
}

struct States {
    context: Context,
    units: UnitReader,
    rows: u32,
}

impl Reading for States {
    fn read_lines(&mut self, look: Lookahead<'_>, _sink: &mut dyn Sink) -> usize {
        let Some(state) = state(look.text(0)) else { return 0 };
        if let Some(unit) = units_of(&self.context.typed.text).get(self.rows as usize) {
            self.units.state_of(unit, state, look.span(0));
        }
        self.rows += 1;
        1
    }

    fn close(self: Box<Self>, sink: &mut dyn Sink) -> Part {
        self.units.emit(&self.context, sink);
        Part::new("health", self.rows, phrase!("systemd unit status", "systemd 单元的状态"))
    }
}
