//! The paths of earlier releases. Each module here is glob-imported, hidden, by the module that had these names.

pub mod root {
    // rustdoc lists these despite the hidden glob, unless they are hidden here too.
    #[doc(hidden)]
    pub use crate::{
        base::i18n, base::kind, base::licences, base::order, base::span, base::strings, base::time, base::tree,
        compare::follow_up as conversation, explain::incident as fault, ingest::link_format as link_codec, layout::table, teach::drill,
        teach::examples, teach::gallery, teach::lesson, ui::worker::report_summary,
    };

    pub mod meanings {
        pub use crate::catalogue::entries as catalogue;
        pub use crate::catalogue::*;
    }

    pub mod share {
        pub use crate::export::*;
        pub use crate::link::contents as link;
        pub use crate::link::excerpt;
        pub use crate::link::names;
        pub use crate::link::notes;
        pub use crate::link::qr;

        pub mod compared {
            pub use crate::export::compared::*;
            pub use crate::export::compared::{compose_comparison as compose, order_phrase as order};
        }

        pub mod outline {
            pub use crate::export::outline::*;
            pub use crate::export::outline::{CaptionText as Words, shape_look as look};
        }

        pub mod visible {
            pub use crate::base::visible::*;
            pub use crate::base::visible::{reveal_for_page as shown, reveal_hidden as visible};
        }

        pub mod words {
            #[expect(deprecated, reason = "the released path")]
            pub use crate::export::words::coverage as looked_at;
            pub use crate::export::words::*;
            pub use crate::ui::incidents::strings::CAUSE;
        }
    }

    pub mod sharing {
        pub use crate::link::ShareInput as Shared;
        pub use crate::link::*;
    }

    pub mod text {
        pub use crate::base::i18n::*;
        pub use crate::base::strings::{contains_word as contains, shorten as ends};
    }
}

pub mod diagnose {
    pub use crate::model::query::node_fit;
    pub use crate::model::query::pdb;
    pub use crate::model::query::replicas;

    pub mod fields {
        #[expect(deprecated, reason = "released, and now deprecated")]
        pub use crate::compat::f09e732::removed::{ready_of, replicas};
        #[expect(deprecated, reason = "an earlier name of a deprecated function")]
        pub use crate::compat::fields::field_text as text;
        pub use crate::compat::fields::*;
        pub use crate::model::fields::ObjectCondition as Stated;
    }

    pub mod queries {
        #[expect(deprecated, reason = "the released path")]
        pub use crate::compat::rules::describe;
        pub use crate::model::query::pods::*;
    }

    pub mod services {
        pub use crate::compat::f09e732::services::*;
        #[expect(deprecated, reason = "the released paths")]
        pub use crate::compat::rules::{
            link_called_service, link_called_service as called, link_same_ingress, link_same_ingress as itself,
        };
        #[expect(deprecated, reason = "an earlier name of a deprecated function")]
        pub use crate::compat::selectors::selects_workload as picks;
        pub use crate::model::query::services::*;
    }

    pub mod storage {
        #[expect(deprecated, reason = "the released paths")]
        pub use crate::compat::rules::{link_node_plugin, link_provisioner, same_claim};
        pub use crate::model::query::storage::*;
    }

    pub mod workload {
        #[expect(deprecated, reason = "an earlier name of a deprecated function")]
        pub use crate::compat::unused::strip_generated_suffix as stem;
        pub use crate::model::query::workload::*;
    }
}

pub mod ui {
    #[cfg(feature = "web")]
    pub mod components {
        pub use crate::compat::components::board;

        pub mod compared {
            pub use crate::ui::compare::view::*;
            pub use crate::ui::widgets::severity::trend_class;
        }

        pub mod drill_answer {
            pub use crate::ui::drill::answer::*;
            pub use crate::ui::ids::DRILL_CHOICES as CHOICES;
            pub use crate::ui::ids::DRILL_SOLUTION as SOLUTION;
        }

        pub use crate::ui::drill::make as drill_make;

        pub mod drill {
            pub use crate::ui::drill::view::*;
            pub use crate::ui::ids::DRILL_LOG as LOG;
            pub use crate::ui::ids::DRILL_PROMPT as PROMPT;
        }

        pub use crate::ui::incidents::dismissal;
        pub use crate::ui::incidents::finding_note;
        pub use crate::ui::incidents::gaps;
        pub use crate::ui::incidents::overview;
        pub use crate::ui::incidents::stages as fault;
        pub use crate::ui::incidents::trail;
        pub use crate::ui::incidents::view as findings;

        pub mod details {
            pub use crate::ui::ids::INSPECTOR as ID;
            pub use crate::ui::inspector::view::*;
            pub use crate::ui::widgets::buttons::close_button as close;
        }

        pub mod class {
            pub use crate::ui::ids::CLASS as ID;
            pub use crate::ui::lesson::bilingual::say;
            pub use crate::ui::lesson::class::*;
            pub use crate::ui::lesson::class_notes::remarks;
        }

        pub use crate::ui::lesson::class_notes;

        pub mod class_rows {
            pub use crate::ui::lesson::class_rows::*;
            pub use crate::ui::widgets::evidence::cells;
        }

        pub use crate::ui::lesson::sheet as lesson_sheet;

        pub mod lesson {
            pub use crate::ui::lesson::homework::LETTERS;
            pub use crate::ui::lesson::view::*;
        }

        pub mod search {
            pub use crate::ui::ids::SEARCH_FIELD as FIELD;
            pub use crate::ui::reference::search::*;
        }

        pub mod reference {
            pub use crate::ui::ids::REFERENCE_HEADING as HEADING;
            pub use crate::ui::reference::view::*;
        }

        pub use crate::ui::saved::view as saved_overlay;
        pub use crate::ui::share::notice as shared_notice;

        pub mod share_overlay {
            #[expect(deprecated, reason = "the released path")]
            pub use crate::compat::components::summary_link as line;
            pub use crate::ui::share::view::*;
        }

        pub use crate::ui::drill::gallery;
        pub use crate::ui::shell::about_overlay;
        pub use crate::ui::shell::busy;
        pub use crate::ui::shell::clusters;
        pub use crate::ui::shell::crash_notice as fault_notice;
        pub use crate::ui::shell::handout;
        pub use crate::ui::shell::keys_overlay;
        pub use crate::ui::shell::page;
        pub use crate::ui::shell::result;
        pub use crate::ui::shell::top_bar;
        pub use crate::ui::shell::undo;
        pub use crate::ui::sources::chips;
        pub use crate::ui::sources::correction;
        pub use crate::ui::sources::drawer;
        pub use crate::ui::sources::secrets;
        pub use crate::ui::sources::source_card;
        pub use crate::ui::sources::text_viewer;
        pub use crate::ui::start::add_overlay;
        pub use crate::ui::start::input_area;
        pub use crate::ui::start::privacy;
        pub use crate::ui::start::refusal;
        pub use crate::ui::start::unusable;
        pub use crate::ui::start::view as start;
        pub use crate::ui::table::view as table;
        pub use crate::ui::widgets::evidence;
        pub use crate::ui::widgets::flags;
        pub use crate::ui::widgets::link_field;
        pub use crate::ui::widgets::modal;
        pub use crate::ui::widgets::prose;
        pub use crate::ui::widgets::severity;

        pub mod command {
            #[expect(deprecated, reason = "the released path of a deprecated item")]
            pub use crate::compat::components::reply;
            pub use crate::ui::widgets::command::*;
        }

        pub mod export_menu {
            #[expect(deprecated, reason = "the released path of a deprecated item")]
            pub use crate::compat::components::export_menu;
            pub use crate::ui::share::export_menu::*;
        }

        pub mod incident {
            #[expect(deprecated, reason = "the released path of a deprecated item")]
            pub use crate::compat::components::{Telling, incident_card};
            pub use crate::ui::ids::incident_heading as heading_id;
            pub use crate::ui::incidents::card::*;
        }

        pub mod verdict {
            #[expect(deprecated, reason = "the released path of a deprecated item")]
            pub use crate::compat::components::{SHOWN, fix_at_once, unexplained};
            pub use crate::ui::incidents::verdict::*;
        }

        pub mod whatif {
            #[expect(deprecated, reason = "the released path of a deprecated item")]
            pub use crate::compat::components::choices;
            pub use crate::ui::ids::WHATIF_NOW as NOW;
            pub use crate::ui::whatif::view::*;
        }
    }

    #[cfg(feature = "web")]
    pub mod effects {
        pub use crate::ui::context::storage;
        pub use crate::ui::drill::effects as drill;
        pub use crate::ui::lesson::effects as class;
        pub use crate::ui::lesson::pointer;
        pub use crate::ui::lesson::second_window;
        pub use crate::ui::saved::effects as keep;
        pub use crate::ui::share::export;
        pub use crate::ui::start::shared;

        pub mod fragment {
            pub use crate::ui::shell::fragment::*;
            pub use crate::ui::widgets::dom::current_route as current;
        }

        pub mod keys {
            pub use crate::ui::shell::keys::*;
            pub use crate::ui::widgets::dom::in_text_field;
        }

        pub use crate::ui::context::fetch_lines;
        pub use crate::ui::context::input_store;
        pub use crate::ui::shell::print;
        pub use crate::ui::start::drop;
        pub use crate::ui::start::paste;
        pub use crate::ui::whatif::effects as whatif;
        pub use crate::ui::widgets::clipboard;
        pub use crate::ui::widgets::focus;
        pub use crate::ui::widgets::scroll;
        pub use crate::ui::worker::analyse;
        pub use crate::ui::worker::fetch_details;

        pub mod document {
            #[expect(deprecated, reason = "the released path of a deprecated item")]
            pub use crate::compat::components::is_narrow;
            pub use crate::ui::shell::document::*;
            pub use crate::ui::widgets::dom::element;
        }
    }

    pub mod strings {
        pub use crate::export::about;
        pub use crate::ui::compare::strings as compared;
        pub use crate::ui::drill::gallery_strings as gallery;
        pub use crate::ui::drill::strings as drill;
        pub use crate::ui::incidents::dismissal_strings as dismissal;
        pub use crate::ui::incidents::headline_strings as headline;
        pub use crate::ui::incidents::stage_strings as fault;
        pub use crate::ui::incidents::verdict_strings as verdict;
        pub use crate::ui::lesson::class_strings as class;
        pub use crate::ui::lesson::strings as lesson;
        pub use crate::ui::reference::search_strings as search;
        pub use crate::ui::reference::strings as reference;
        pub use crate::ui::saved::strings as keep;
        pub use crate::ui::share::export_strings as export;
        pub use crate::ui::shell::key_strings as keys;
        pub use crate::ui::shell::notice_strings as notices;
        pub use crate::ui::shell::strings as page;
        pub use crate::ui::sources::correction_strings as correction;
        pub use crate::ui::sources::secret_strings as secrets;
        pub use crate::ui::sources::strings as sources;
        pub use crate::ui::start::strings as start;
        pub use crate::ui::whatif::strings as whatif;

        pub mod answers {
            #[expect(deprecated, reason = "released, and now deprecated")]
            pub use crate::compat::f09e732::removed::HEADING;
            pub use crate::ui::incidents::answer_strings::more_answers as more;
            pub use crate::ui::incidents::answer_strings::*;
            pub use crate::ui::incidents::headline_strings::{CONFIRMED, EXPLAINED, RECOVERED as OVER, REFUTED};
        }

        pub mod incidents {
            #[expect(deprecated, reason = "released, and now deprecated")]
            pub use crate::compat::f09e732::removed::{SETTLE, chain};
            pub use crate::diagnose::headline::{NO_FAULT as NONE, NO_FAULT_WHY as NONE_WHY, NO_OTHER_FAULT as NONE_ELSE};
            pub use crate::ui::incidents::strings::*;
            pub use crate::ui::incidents::strings::{incident_counts as counts, show_label as show};
        }

        pub mod share {
            pub use crate::ui::share::strings::shared_by as by;
            pub use crate::ui::share::strings::*;
        }

        pub mod table {
            pub use crate::ui::table::strings::rows_shown as shown;
            pub use crate::ui::table::strings::*;
        }

        pub mod details {
            #[expect(deprecated, reason = "released, and now deprecated")]
            pub use crate::compat::f09e732::removed::CHOOSE;
            pub use crate::explain::reference::entry::{CHECK, WITHOUT};
            pub use crate::ui::inspector::strings::*;
        }
    }
}

pub mod ui_state {
    pub use crate::ui::drill::state as drill;
    pub use crate::ui::lesson::class_state as class;
    pub use crate::ui::lesson::homework;
    pub use crate::ui::saved::session_file;
    pub use crate::ui::saved::state as storage;
    pub use crate::ui::table::state as table;
    pub use crate::ui::whatif::state as whatif;
}

pub mod ui_diagram {
    pub use crate::export::edge_purposes;

    pub mod captions {
        pub use crate::export::captions::caption_text as words;
        pub use crate::export::captions::*;
    }
}
