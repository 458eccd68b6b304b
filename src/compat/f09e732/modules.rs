//! Modules that were renamed. Each module here is glob-imported, hidden, by the parent that had these names.

pub mod root {
    pub mod border {
        pub use crate::compat::wire::*;
        pub use crate::compat::wire::{Wire as Cross, decode as read, encode as written};
    }

    pub mod brief {
        pub use crate::ui::worker::report_summary::ReportSummary as Brief;
        pub use crate::ui::worker::report_summary::*;
    }

    pub mod parcel {
        pub use crate::ingest::link_format::Payload as Parcel;
        pub use crate::ingest::link_format::*;

        pub mod letters {
            pub use crate::ingest::link_format::letters::encode as written;
            pub use crate::ingest::link_format::letters::*;
        }
    }

    pub mod rows {
        pub use crate::layout::table::TableData as Book;
        pub use crate::layout::table::*;
    }

    pub mod talk {
        pub use crate::compare::follow_up::Conversation as Talk;
        pub use crate::compare::follow_up::*;
    }
}

pub mod diagnose {
    pub mod fit {
        pub use crate::model::query::node_fit::requested_on_node as used;
        pub use crate::model::query::node_fit::*;
    }

    pub mod look {
        pub use crate::compat::f09e732::removed::cut;
        pub use crate::model::query::pods::*;
        pub use crate::model::query::pods::{list_names as names, pod_line as line, pod_reason as reason, pod_status as status};
    }

    pub mod placing {
        pub use crate::diagnose::pod_placement::place_pods as placing;
        pub use crate::diagnose::pod_placement::*;
    }

    pub mod quantity {
        pub use crate::model::quantity::format_quantity as shown;
        pub use crate::model::quantity::*;
    }

    pub mod quote {
        pub use crate::compat::f09e732::removed::quote;
    }
}

pub mod explain {
    pub mod lesson {
        pub use crate::compat::f09e732::removed::lesson;

        pub mod question {
            pub use crate::teach::lesson::Question;
        }
    }
}

pub mod ingest {
    pub mod frame {
        pub use crate::ingest::viewer_prefix::ViewerPrefix as Frame;
        pub use crate::ingest::viewer_prefix::*;
    }

    pub mod margin {
        pub use crate::ingest::line_prefix::LinePrefix as Margin;
        pub use crate::ingest::line_prefix::*;
    }

    pub mod written {
        pub use crate::ingest::bare_command::find_bare_command as written;
        pub use crate::ingest::bare_command::*;
    }
}

pub mod layout {
    pub mod talk {
        pub use crate::layout::edge_purpose::EdgePurpose as Talk;
        pub use crate::layout::edge_purpose::*;
    }
}

pub mod parse {
    pub mod asked {
        pub use crate::parse::kubectl_command::KubectlCommand as Asked;
        pub use crate::parse::kubectl_command::*;
    }

    pub mod home {
        pub use crate::parse::kube_context::*;
        pub use crate::parse::kube_context::{KubeContext as Home, command_of_k9s_screen as screen};
    }

    pub mod left_over {
        pub use crate::parse::unrecognised::Unrecognised as LeftOver;
        pub use crate::parse::unrecognised::*;
    }

    pub mod told {
        pub use crate::parse::correction::CorrectedFields as Told;
        pub use crate::parse::correction::*;
    }
}

pub mod ui_diagram {
    pub mod talks {
        pub use crate::export::edge_purposes::purpose_and_port as talks;
        pub use crate::export::edge_purposes::*;
    }
}

pub mod ui_state {
    pub use crate::ui::saved::session_file as memo;
    pub use crate::ui::saved::state as keeping;

    pub mod told {
        pub use crate::ui::state::on_demand::*;
        pub use crate::ui::state::on_demand::{Answers as Told, Queries as Wanted};
    }
}

pub mod ui_worker {
    pub mod desk {
        pub use crate::ui::worker::protocol::AnalysisOptions as Wish;
        pub use crate::ui::worker::state::WorkerState as Desk;
        pub use crate::ui::worker::state::*;
    }
}
