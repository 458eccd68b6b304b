//! Names the public paths of each release, so that losing one fails to compile. Never remove a name from these lists.
//!
//! The members of a type are listed under one of its paths only. Generic methods are left out, because naming one requires its types.
#![allow(deprecated, unused, reason = "the paths only have to resolve")]

/// `module { items }` or `enum { variants }`
macro_rules! items {
    ($($($segment:ident)::+ { $($item:ident)+ })*) => {
        $(use $($segment)::+::{$($item as _),+};)*
    };
}

/// `type { fields; methods and constants }`
macro_rules! members {
    ($($owner:ty { $($field:ident)*; $($method:ident)* })*) => {
        $(const _: () = {
            fn name_members(value: &$owner) {
                $(let _ = &value.$field;)*
                $(let _ = <$owner>::$method;)*
            }
        };)*
    };
}

/// `trait { associated types; methods }`
macro_rules! traits {
    ($($owner:path { $($associated:ident)*; $($method:ident)* })*) => {
        $(const _: () = {
            fn name_members<T: $owner>() {
                $(let _: Option<&T::$associated> = None;)*
                $(let _ = T::$method;)*
            }
        };)*
    };
}

// Release d0b3e55.

items! {
    porthole { both phrase text wire }
    porthole::compare { compare }
    porthole::compare::comparison { Chapter Comparison Difference Field OnlyInOne Point }
    porthole::compare::comparison::KnownBy { Ages Given Stamps }
    porthole::compare::comparison::ObjectChange { Appeared Changed Replaced Vanished }
    porthole::compare::comparison::SameCluster { Different Same Untold }
    porthole::compare::comparison::Trend { Better Neutral Worse }
    porthole::compare::comparison::Turn { Eased FirstShown Grown New NotShown Over Still }
    porthole::conversation { Conversation }
    porthole::diagnose { diagnose }
    porthole::diagnose::catalogue_findings { MatchedStatement findings fix is_meaning quotes texts }
    porthole::diagnose::commands { complete complete_all quote_in }
    porthole::diagnose::diagnosis { ByObject Diagnosis Gap }
    porthole::diagnose::dismissal { Dismissal Dismissed }
    porthole::diagnose::effect { is_command is_mutating }
    porthole::diagnose::facts::releases { AS_OF END_OF_LIFE containerd_end_of_life day end_of_life minor }
    porthole::diagnose::facts::removals { flag_removed }
    porthole::diagnose::fields { ObjectCondition condition field_text }
    porthole::diagnose::finding { Draft Evidence Finding Proof Step }
    porthole::diagnose::finding::Confidence { Certain Likely Possible }
    porthole::diagnose::finding::Place { Kubectl Node }
    porthole::diagnose::finding::Severity { Critical Info Warning }
    porthole::diagnose::follow_up { Answer Round answered_by_hand follow_up }
    porthole::diagnose::follow_up::Outcome { Confirmed Explained Found Over Refuted Seen Unseen }
    porthole::diagnose::glance { first_sign impact is_cause next_steps }
    porthole::diagnose::hanging { Together holds leaving lost_with of_stateful_set since together unreplaced }
    porthole::diagnose::incident { Effect Incident }
    porthole::diagnose::kubectl_errors {
        answered_later control_plane finding host_and_port host_of is_connection_error is_connection_error_of messages_where
        on_control_plane server_address server_name unavailable_api_groups view_kubeconfig
    }
    porthole::diagnose::node_fit { affinity allocatable request requested_on_node selected selector takes_pods untolerated }
    porthole::diagnose::pdb { demands_all pod_counts selector status_number }
    porthole::diagnose::pod_placement { Placing place_pods }
    porthole::diagnose::queries {
        command_line describe in_namespace is_machine_config_pool kubectl list_names member_of on_lost_node on_node pod_line pod_names
        pod_reason pod_status pods_of
    }
    porthole::diagnose::read_back { is_read }
    porthole::diagnose::replicas { Replicas Serving }
    porthole::diagnose::rule { Because Link Rule Story }
    porthole::diagnose::rule::prelude {
        Because Cluster Confidence Draft Finding Link ObjectRef Other Phrase Pod Proof Rule Severity Step Story in_namespace kubectl
        on_node phrase text
    }
    porthole::diagnose::rule::prelude::Kind {
        APIService CSIDriver CSINode CertificateSigningRequest Cluster ClusterRole ClusterRoleBinding ComponentStatus ConfigMap CronJob
        CustomResourceDefinition DaemonSet Deployment EndpointSlice Endpoints Event HorizontalPodAutoscaler Ingress IngressClass Job Lease
        LimitRange MutatingWebhookConfiguration Namespace NetworkPolicy Node Other PersistentVolume PersistentVolumeClaim Pod
        PodDisruptionBudget PriorityClass ReplicaSet ReplicationController ResourceQuota Role RoleBinding RuntimeClass Secret Service
        ServiceAccount StatefulSet StorageClass ValidatingWebhookConfiguration VolumeAttachment
    }
    porthole::diagnose::rule::prelude::text { Phrase Text thousands }
    porthole::diagnose::rule::prelude::text::Lang { En Zh }
    porthole::diagnose::rules { RULES }
    porthole::diagnose::services {
        is_external_name is_zero link_called_service link_same_ingress matches on_cloud pods_beside scaled_to_zero selector
        selects_workload workloads_beside
    }
    porthole::diagnose::storage {
        claim_name claims_of driver_name_parts event_driver link_node_plugin link_provisioner newest_event_about pending_claims
        pending_event same_claim state_line storage_class storage_field volume_status
    }
    porthole::diagnose::unexplained { Unexplained is_over unexplained }
    porthole::diagnose::verdict::Verdict { Fault Healthy NothingJudged Unexplained }
    porthole::diagnose::workload {
        Group any_status groups groups_by replica_set status_line strip_generated_suffix workload_name workload_of youngest_sibling
    }
    porthole::drill { Drill }
    porthole::drill::answer { Answer Line Lines }
    porthole::drill::answer::Outcome { Failed Missing Refused Shown }
    porthole::drill::exercise { Briefing Exercise OTHERS Reply Solution }
    porthole::drill::exercise::Judgement { Effect Right Wrong }
    porthole::drill::kubectl { Kubectl }
    porthole::drill::make { make }
    porthole::drill::parcel { is_drill }
    porthole::drill::player { Player }
    porthole::drill::sheet { Made Opened Sheet }
    porthole::examples { EXAMPLES Example }
    porthole::explain::article { Article }
    porthole::explain::articles { ARTICLES article article_for named other_names }
    porthole::explain::explanation { Explanation FlagNote }
    porthole::explain::explanation::Verdict { Bad Good Notable Plain }
    porthole::explain::find { find }
    porthole::explain::flags { NO_DEFAULT NO_NOTE every_flag explain_flags knows look_up }
    porthole::explain::flags::command { Command Given }
    porthole::explain::flags::config { configured_component explain_config explain_map }
    porthole::explain::flags::flag { Flag Judge JudgeAbsence Opinion }
    porthole::explain::flags::table { Table }
    porthole::explain::glossary { entries meanings term_meaning }
    porthole::explain::glossary::TermKind { Condition Exit Kind Reason Signal Status Term }
    porthole::explain::overview { Fact overview }
    porthole::explain::panel { explain }
    porthole::explain::reference { Hit Topic matching search topic topics }
    porthole::explain::reference::Group { Checks Conditions Exits Flags Messages Objects OtherFlags Parts Reasons States }
    porthole::explain::reference::entry { CHECK Entry Note SHOWN_BY WITHOUT entry needs }
    porthole::explain::reference::terms { linked }
    porthole::explain::words { ago certainty confidence happened placement role section severity span_of verdict where_to_run }
    porthole::fault { Group Item picture }
    porthole::fault::Form { Cards Steps Tiles Way }
    porthole::fault::State { Done Failed Look NotShown Waits }
    porthole::gallery { Story lesson stories story }
    porthole::gallery::Topic { Cluster Networking Scheduling Storage Workloads }
    porthole::i18n { Lang Phrase Text thousands }
    porthole::ingest::bare_command { find_bare_command }
    porthole::ingest::bundle { bundle }
    porthole::ingest::clean { clean }
    porthole::ingest::command { Command is_tool is_wrapper program simple split_outside_quotes takes_value }
    porthole::ingest::decode { Decoder Gb18030 HEAD MakeGb18030 sniff }
    porthole::ingest::decode::Encoding { Gb18030 Utf16Be Utf16Le Utf8 }
    porthole::ingest::line_prefix { LinePrefix }
    porthole::ingest::magic { magic }
    porthole::ingest::origin { Cursor Origin }
    porthole::ingest::prompt { Prompted find_tool is_tool_command prompted }
    porthole::ingest::sources { LineIndex STEP Source lines_of offset }
    porthole::ingest::unpack { Limits Packed Refused Visit unpack }
    porthole::ingest::unpack::Damage { Corrupt Cut NoDirectory }
    porthole::ingest::unpack::Refusal {
        Bomb Damaged Encrypted Link More Overlap PathTrick Payload Sparse TooDeep TooLarge TooLargeInside TooManyEntries UnknownMethod
        UnknownType Unreadable
    }
    porthole::ingest::viewer_prefix { ViewerPrefix expanded }
    porthole::ingest::window { Lookahead Window }
    porthole::kind { Kind is_foreign }
    porthole::layout { layout }
    porthole::layout::architecture { layout tile_width }
    porthole::layout::architecture::bands { draw width }
    porthole::layout::architecture::cards { cap_cards group_card pod_card }
    porthole::layout::architecture::cards::Detail { Job Name Restarts }
    porthole::layout::architecture::columns { BETWEEN Drawn GAUGE_H PAD Row draw sections width }
    porthole::layout::architecture::flow { GAP HIGH LOW details height one_line_width rows title_width two_line_width }
    porthole::layout::architecture::gather { PARTS_CAP notes plan }
    porthole::layout::architecture::grid { draw }
    porthole::layout::architecture::nodes { column heading names short_version tile }
    porthole::layout::architecture::placement { Placed node_of place }
    porthole::layout::architecture::plan { Column Entry Plan Pool }
    porthole::layout::architecture::pools { pools }
    porthole::layout::architecture::routes { fan_out members straight }
    porthole::layout::architecture::talks { set_edge_purposes }
    porthole::layout::architecture::workload { name }
    porthole::layout::canvas { Canvas MARGIN }
    porthole::layout::card { Card }
    porthole::layout::edge_purpose::EdgePurpose { Agree Command Request Route Spread Store }
    porthole::layout::geometry { Point Rect Size }
    porthole::layout::health { Ranked node_health object_health pod_health }
    porthole::layout::measure {
        DETAIL HEAVY METER METER_WORDS NODE_NAME SEPARATOR SHOWN_CHARS SIGN_CHARS TITLE beside_width caption_ems details_width ems mono_ems
        quorum_ems truncate_to_width wrap
    }
    porthole::layout::natural { compare_names }
    porthole::layout::nodes { layout }
    porthole::layout::nodes::capacity { Meter meters }
    porthole::layout::nodes::gather { Group OPEN_GROUPS Plan heading plan }
    porthole::layout::nodes::groups { bar draw elsewhere }
    porthole::layout::nodes::level { BETWEEN Level PAD heading_font }
    porthole::layout::nodes::names { Names }
    porthole::layout::nodes::place { BAR Grid REMARK Row SIGN Slot columns elsewhere_level heavy squares_per_row words_width }
    porthole::layout::nodes::tile { Tile count_pods is_line is_of_meter node_tile squares }
    porthole::layout::objects { controller_of find_object object_ref pod_image ready_health template_image }
    porthole::layout::request { LayoutRequest }
    porthole::layout::request::Grouping { Pool Role Runtime Version Zone }
    porthole::layout::request::Picture { Architecture Nodes Timeline Traffic Workloads }
    porthole::layout::scene { Cells Edge Part Scene }
    porthole::layout::scene::Caption {
        Addresses Ago BackendsNotShown BarePod BehindHint Between CapacityNotShown Clock Completed CpuRequests Disruptions EndpointKind
        ExpectedAbsent FirstSign Fold Happened Headless MemoryRequests More Name NamespaceNotPasted NamespaceNotTold NoEndpoints NoValue
        NodeLine NodeNotShown NodePort NodesReady NotPasted OnlyNamespaces OwnerNotShown PlacedByCounting PodsNotShown PodsOf PodsReady
        PodsUnplaced PodsWaiting Product ProductCount Quorum ReadyOf Refused Restarts Revision Role Rollout ScaledToZero Scales Section
        Services StaticPods StatusRestarts Suspended Taint Talks TimeAxis Times Trouble Verbatim Workloads
    }
    porthole::layout::scene::Drawn { Absent Inferred NotShown Seen }
    porthole::layout::scene::Fineness { Day Minute Second }
    porthole::layout::scene::Health { Broken Look Ok Unknown }
    porthole::layout::scene::Shape { Card Client Endpoint Gauge Group Lane Mark Meter Note Section Tick Tile }
    porthole::layout::spaces { Area HEAD PAD Space arrange open_namespace rows_per_namespace sort_faults_first }
    porthole::layout::squares { Filled }
    porthole::layout::timeline { layout }
    porthole::layout::traffic { layout }
    porthole::layout::traffic::behind { Index }
    porthole::layout::traffic::behind::Behind { Addresses Elsewhere NotShown Nothing Pods }
    porthole::layout::traffic::draw { Widths area }
    porthole::layout::traffic::gather { Link Paths Row Way gather }
    porthole::layout::traffic::ports { node_ports ports target }
    porthole::layout::traffic::routes { Backend address backends hosts is_way_in }
    porthole::layout::workloads { layout }
    porthole::layout::workloads::draw { Widths area }
    porthole::layout::workloads::gather { Between Draft Drafts attach_guards gather }
    porthole::layout::workloads::grow { ready tree }
    porthole::layout::workloads::guards { budget guards scaler }
    porthole::layout::workloads::owner { Place find_workload of_object owner_set }
    porthole::layout::workloads::owner::Set { Bare Generated Ordinal Owned Replica Static }
    porthole::layout::workloads::tree { Tree edge_health }
    porthole::lesson { Choice Covered Notes Question Rows Step every_question questions steps }
    porthole::lesson::Chapter { ApiServer Components Failure Network Nodes Pods Reading }
    porthole::lesson::Level { Conclude Know Read }
    porthole::licences { PAGE PROGRAM lines }
    porthole::licences::Line { Crates Licence Text }
    porthole::link_codec { MARK Payload fnv_1a }
    porthole::link_codec::flaw::Flaw { Altered Cut Drill Foreign Newer Short }
    porthole::link_codec::letters { encode read }
    porthole::link_codec::named { Named }
    porthole::link_codec::wrapped { DRILL drill_of_file file_of_link is_parcel }
    porthole::meanings { Circumstances KnownSentence Meaning PEOPLE anchor find look_up slot_names }
    porthole::meanings::catalogue { entries entry read }
    porthole::meanings::complaint { complains is_of_people is_sentence is_talk quoted reported speaks_of_trouble tells_of_failure }
    porthole::meanings::entry { Command Entry EntryText fill_slots slots }
    porthole::meanings::entry::Harm { Critical Info None Warning }
    porthole::meanings::level::Level { Debug Error Fatal Info Unknown Warning }
    porthole::model { service }
    porthole::model::autoscaler { AtMost }
    porthole::model::build { Builder }
    porthole::model::change { Change node_changes object_changes pod_changes }
    porthole::model::cluster { Check Cluster Endpoint Inference KubectlMessage Other is_plain }
    porthole::model::cluster::MessageClass {
        Certificate CertificateExpired CertificateUnknown CredentialPlugin Empty Etcd Forbidden Kubeconfig NoConfig NoMetrics NoSuchKind
        NotFound NotTls Other Proxy Refused Throttled Timeout Unauthorized Unavailable Unreachable Webhook
    }
    porthole::model::component { Recognised }
    porthole::model::component::Certainty { Certain Inferred Likely }
    porthole::model::component::Placement { PerNode Replicas Static }
    porthole::model::component::Role {
        AddOn ApiServer Autoscaling CloudControllerManager Cni CniController ControllerManager Delivery Dns Etcd Ingress KubeProxy
        LoadBalancer Logging Management Mesh Metrics Monitoring Scheduler Security Storage
    }
    porthole::model::details { Fields Kept Make }
    porthole::model::event { Event }
    porthole::model::fields { ObjectCondition }
    porthole::model::log_fact { Level LogFact LogText }
    porthole::model::moment { Moment all_moments moments_of newest_time }
    porthole::model::moment::Grade { Failure Normal Warning }
    porthole::model::moment::MomentKind { Changed Condition Created Deleted Ended Event Log Renewed Restarted Started }
    porthole::model::node { Node }
    porthole::model::node_group { value }
    porthole::model::object_ref { NAME ObjectRef POD }
    porthole::model::part::PartId { Component Endpoint Group Kubectl Moment Node NotShown Pod Product Quorum Section }
    porthole::model::part::Section { ClusterServices ControlPlane EveryNode Workloads }
    porthole::model::pod { BACK_OFF_CAP_SECS Condition Container Mount Pod Ratio Restarts }
    porthole::model::pod_in { pod_in }
    porthole::model::pods { Pods }
    porthole::model::product { Product }
    porthole::model::products { all_products by_image by_namespace by_prefix may_be_known name product }
    porthole::model::quantity { format_quantity milli }
    porthole::model::recognise { recognise }
    porthole::model::scope { Listing Scope }
    porthole::model::scope::Reach { All Namespace Unknown }
    porthole::model::signing::Signing { Answered Pending }
    porthole::model::statement { Statement statements }
    porthole::model::statement::Carrier { Answer Event Log Status }
    porthole::model::topology { ControlPlaneNode Quorum Topology }
    porthole::model::topology::EtcdLayout { Embedded External Managed Stacked Unknown }
    porthole::model::topology::Presence { Absent NotShown Seen }
    porthole::model::workload { Replicas }
    porthole::model::workload::Outcome { Complete Failed }
    porthole::order { Entries Entry Map Set beginning set sort sort_by sort_by_key }
    porthole::parse::cell { is_name ratio restarts url }
    porthole::parse::common::Common { Nothing One Several }
    porthole::parse::correction { CorrectedFields Correction }
    porthole::parse::describe::keys { CONTAINER SECOND STATE TOP is_heartbeats resource_from_fields split_key }
    porthole::parse::describe::reading { DescribeReading begins_object indent }
    porthole::parse::describe::unflatten { is_flat unflatten }
    porthole::parse::fence { is_fence }
    porthole::parse::format { Context Format Part Reading Sink TextReading }
    porthole::parse::format::MatchCertainty { Certain Guessed Likely }
    porthole::parse::format::Opened { Lines Text }
    porthole::parse::formats { FORMATS any_matches }
    porthole::parse::formats::answer { Answer FORMAT }
    porthole::parse::formats::can_i { FORMAT Shape Shapes }
    porthole::parse::formats::cluster_info { ClusterInfo FORMAT }
    porthole::parse::formats::describe { Describe FORMAT }
    porthole::parse::formats::event_rows { EventRows FORMAT }
    porthole::parse::formats::foreign { FORMAT Foreign }
    porthole::parse::formats::foreign::crictl { Containers }
    porthole::parse::formats::foreign::helm { Related helm_table_kind what_is_listed }
    porthole::parse::formats::foreign::machine { Machine is_read }
    porthole::parse::formats::foreign::sign { Sign find_sign matches_sign }
    porthole::parse::formats::headless { FORMAT Headless }
    porthole::parse::formats::health { ENDS FORMAT Health }
    porthole::parse::formats::json { FORMAT Json }
    porthole::parse::formats::log { FORMAT Log }
    porthole::parse::formats::names { FORMAT }
    porthole::parse::formats::rollout { FORMAT deleted }
    porthole::parse::formats::sentence { FORMAT Sentence emit_sentence join_wrapped_sentence sentence_meaning trouble }
    porthole::parse::formats::server_message { FORMAT ServerMessage }
    porthole::parse::formats::table { FORMAT Table }
    porthole::parse::formats::version { FORMAT Versions }
    porthole::parse::formats::yaml { FORMAT Yaml }
    porthole::parse::inner_table { InnerRow InnerTable }
    porthole::parse::issue { Issue }
    porthole::parse::kube_context { KubeContext command_of_k9s_screen }
    porthole::parse::kubectl_command { KubectlCommand plural }
    porthole::parse::log::begin { detect_log is_answer is_log_preamble is_prose }
    porthole::parse::log::begin::LogEvidence { Asked Block Named Path Shape Status }
    porthole::parse::log::clock { date_time matches_pattern stamp syslog syslog_chinese time_of_day weekday }
    porthole::parse::log::event { Logged warning }
    porthole::parse::log::level { capitals level_of_field level_of_letter level_of_word reports_failure }
    porthole::parse::log::line { Line is_json_log line }
    porthole::parse::log::line::Body { Json Klog Logfmt Plain }
    porthole::parse::log::of_path { OfPath of_path }
    porthole::parse::log::owner { Owner }
    porthole::parse::log::program { program_of_line program_of_pod }
    porthole::parse::log::reading { LogReading }
    porthole::parse::log::said { TIMES message_of_line time_of_line truncate unescape }
    porthole::parse::log::section { headed heading is_section_end section_start unit }
    porthole::parse::log::shapes { read_inner shape }
    porthole::parse::log::shapes::bracketed { read }
    porthole::parse::log::shapes::dated { after_time read }
    porthole::parse::log::shapes::json { Pairs is_json_log read }
    porthole::parse::log::shapes::klog { read read_headless split_klog }
    porthole::parse::log::shapes::leveled { leading_level read }
    porthole::parse::log::shapes::logfmt { Fields read }
    porthole::parse::log::shapes::plain { read }
    porthole::parse::log::shapes::syslog { read tagged }
    porthole::parse::log::words { describe_log }
    porthole::parse::log::wrapped { Edge unwrapped with_output }
    porthole::parse::message { classify describe_message is_notice }
    porthole::parse::objects::answer { emit_answer }
    porthole::parse::objects::emit { Objects configuration }
    porthole::parse::objects::json_lines { JsonLines }
    porthole::parse::objects::json_text { FILTER JsonText Straight broken cut_off }
    porthole::parse::objects::lines { Lines }
    porthole::parse::objects::of_path { is_of_dump namespace }
    porthole::parse::objects::shape { kind_by_shape }
    porthole::parse::objects::yaml_lines { YamlLines split_yaml_key }
    porthole::parse::outline { Field find of_mount outline }
    porthole::parse::reader { Read empty_part read }
    porthole::parse::record {
        Address Check Described EventLine Level Listed LogLine LogOf LogRead Message MessageClass Object Places Row Version
    }
    porthole::parse::record::Record { Address Check Described Event Listed Log LogAgain LogRead Message Object Program Row Usage Version }
    porthole::parse::table::align { align cost }
    porthole::parse::table::cell { is_phase }
    porthole::parse::table::cell::CellKind {
        Age EventType Host Kernel Later Name Number Object OneOf Phase Ready Restarts Text Version Word Words
    }
    porthole::parse::table::cell::Later { Address Duration Modes Size Volume }
    porthole::parse::table::counted { count_phrase resource_names }
    porthole::parse::table::cut { Cell Cutter }
    porthole::parse::table::header { Column Header continued header words_apart }
    porthole::parse::table::header::Apart { Bars First Gaps Place Spaces Tabs }
    porthole::parse::table::headless { is_headless_table open_headless }
    porthole::parse::table::kinds { Printed completed identify is_column printed }
    porthole::parse::table::reading { NO_HEADER TableReading }
    porthole::parse::table::resource { Resource resource }
    porthole::parse::table::wrap { NARROWEST Wrap unwrap_lines with_output }
    porthole::parse::table::wrap::Join { Hard Soft }
    porthole::parse::unrecognised { Unrecognised not_recognised }
    porthole::redact { MASK Redacted changed mask_text masked value }
    porthole::redact::aliases { Aliases HideOptions Names Replacement }
    porthole::redact::aliases::AliasKind { Address Host Namespace Registry Secret Workload }
    porthole::redact::arguments { Arguments }
    porthole::redact::hit { Found Tally tally totals }
    porthole::redact::hit::Secret { ConfigData Data Env Mail Output Password PrivateKey SecretData Token }
    porthole::redact::masker { Masker }
    porthole::redact::scan { Scan }
    porthole::report { ANSWER BlockReport IssueReport Report SourceReport answered understood }
    porthole::report_summary { ReportSummary }
    porthole::session { Session }
    porthole::share { names }
    porthole::share::clean { printable }
    porthole::share::compared { compose_comparison order_phrase }
    porthole::share::compose { compose }
    porthole::share::compose::summary { summary }
    porthole::share::counts { NodeCounts objects_by_kind pods_by_status }
    porthole::share::document { Command Quotation }
    porthole::share::document::Block { Commands Heading Item Label Paragraph Quotes Statement Title }
    porthole::share::drawio { drawio }
    porthole::share::excerpt { Excerpt Moved Visit excerpt }
    porthole::share::excerpt::Detail { Incidents ReportSummary Whole }
    porthole::share::excerpt::cut { LeftOut cut cut_lines }
    porthole::share::file_name { file_name }
    porthole::share::handbook { explain rules }
    porthole::share::json { Document json }
    porthole::share::json::compared { compared_json }
    porthole::share::lesson { sheet steps }
    porthole::share::line { Line Quote }
    porthole::share::link { NAME PREFIX parcel }
    porthole::share::markdown { markdown }
    porthole::share::mermaid { mermaid }
    porthole::share::notes { Notes }
    porthole::share::outline { CaptionText Outline lines shape_look }
    porthole::share::outline::Look { Absent Broken Look Ok Unknown }
    porthole::share::qr { Qr qr }
    porthole::share::summary { NOT_SHOWN summary }
    porthole::share::telling { highlights pieces }
    porthole::share::text { Piece text }
    porthole::share::text::Tone { Command Dim Plain Quoted Rank Strong }
    porthole::share::visible { hides push reveal_for_page reveal_hidden }
    porthole::share::whatif { course course_json enough ranking ranking_json }
    porthole::share::words {
        AFTER ALTERNATIVES AT_RISK BEFORE CHANGED CHANGES DIFFERENCES DISMISSED EFFECTS EMPTY FIX FURTHER HIT NEXT NOTES NOTHING_JUDGED
        NOT_COMPARED NOT_JUDGED NOT_KUBECTL NOT_SHOWN NO_FAULT ONE_SIDED POSTURE POSTURE_WHY READ STILL_WORKS STORY UNEXPLAINED WHY
        clusters confidence confidence_id coverage severity severity_id
    }
    porthole::share::wrap { columns wrap }
    porthole::share::xml { xml }
    porthole::sharing { COMFORTABLE Handover MOST ShareInput aliases for_file for_link }
    porthole::span { Seen SourceId Span }
    porthole::strings { contains_word is_generated shorten truncate without_generated }
    porthole::table { Column Row Rows RowsRequest TableData }
    porthole::text { Lang Phrase Text thousands }
    porthole::time { Stamp age parse_age parse_ago }
    porthole::tree { Place Tree Value }
    porthole::tree::Sort { List Map Null Plain Skipped Text }
    porthole::tree::bytes { Digest pass_strings }
    porthole::tree::json { Filter read }
    porthole::tree::json::Fault { Bad Cut }
    porthole::tree::json::documents { Documents Head }
    porthole::tree::json::documents::Step { Bad Done ListEnd More Object }
    porthole::tree::json::skip { skip }
    porthole::tree::needles { Needles }
    porthole::tree::place { Place }
    porthole::tree::value { Children Sort Value }
    porthole::tree::yaml { Outcome read }
    porthole::ui::diagram::beyond { Beyond beyond is_fault }
    porthole::ui::diagram::camera { Camera clamp }
    porthole::ui::diagram::captions { caption_text quorum }
    porthole::ui::diagram::chain { RADIUS Step arrows numbers places }
    porthole::ui::diagram::changes { Mark Marks }
    porthole::ui::diagram::decimal { hundredths tenths }
    porthole::ui::diagram::edge_purposes { line line_at lines_of purpose_and_port }
    porthole::ui::diagram::emphasis { Emphasis }
    porthole::ui::diagram::entrance { first_part first_sight }
    porthole::ui::diagram::fates { Fates }
    porthole::ui::diagram::labels { grade health label node_of presence }
    porthole::ui::diagram::locate { Located locate }
    porthole::ui::diagram::path { lines }
    porthole::ui::diagram::pointer { Pointers }
    porthole::ui::diagram::raster { Bitmap Color Dimmed Palette paint part_at }
    porthole::ui::diagram::sheet { Sheet }
    porthole::ui::diagram::steer { next_in_direction }
    porthole::ui::diagram::steer::Direction { Down Left Right Up }
    porthole::ui::input { Input LARGE TOO_LARGE human_size ids }
    porthole::ui::input::Origin { Example File Paste Shared }
    porthole::ui::lines { Lines ranges }
    porthole::ui::route { Look Route decode encode parse_part part_word }
    porthole::ui::state { AppState Place update }
    porthole::ui::state::Column { Details Findings }
    porthole::ui::state::Overlay { About Add Compare Drill Gallery Keys Saved Share }
    porthole::ui::state::Run { Busy Cancelled Failed Idle }
    porthole::ui::state::analysis { Analysis }
    porthole::ui::state::class { Class }
    porthole::ui::state::class::ClassMsg { Back Begin End Go Onwards Turn }
    porthole::ui::state::class::Switch { Both Notes Pointer States Whole }
    porthole::ui::state::drill { Drilling Entry PASTED Question }
    porthole::ui::state::drill::DrillMsg {
        Again Answered Answering Choose Completed End GiveUp Hint Paste Place Play Question Read Recall Run Settled Taken Type
    }
    porthole::ui::state::headline { Headline }
    porthole::ui::state::homework { Homework Standing without_states }
    porthole::ui::state::homework::HomeworkMsg { Answer Paper Point Set States }
    porthole::ui::state::homework::Paper { Notes Sheet Solutions }
    porthole::ui::state::msg { Opened }
    porthole::ui::state::msg::Msg {
        Again Analysed Cancel Class Clear CloseDrawer Cluster Compare Copied CopyTold Correct Dismiss DismissRefusals Dismissing Drill
        Dropping Escape Exported Failed Find Fold Group Hide Homework Incident Keep Lang Lines Look Noted Offered Older Open Opened Overlay
        Printing Refer Remove Restore Routed Secrets SecretsKnown Select Show Table Theme Toggle Told Turn Undo View Walk WhatIf
    }
    porthole::ui::state::msg::Turn { Next Previous }
    porthole::ui::state::on_demand { Answers Queries }
    porthole::ui::state::session_file { read write }
    porthole::ui::state::storage { Keeping Saved }
    porthole::ui::state::storage::KeepMsg { BringBack Done Listed Open Unkept UnkeptRead }
    porthole::ui::state::table { TableState }
    porthole::ui::state::table::TableMsg { Active Filter Kind Sight Sort }
    porthole::ui::state::view::View { Architecture Fault Lesson Nodes Table Timeline Traffic Workloads }
    porthole::ui::state::whatif { WhatIf begun last_tick seconds tick_of }
    porthole::ui::state::whatif::WhatIfMsg { End Only Open Run Step Tick To Toggle Undo }
    porthole::ui::strings::about { HEADING LICENCES OTHERS OTHERS_WHY WHAT version }
    porthole::ui::strings::answers { AFTER BEFORE NO QUESTION SEEN UNSEEN YES more_answers }
    porthole::ui::strings::class {
        ANSWERS ASK BACK BEGIN BEGIN_WHY CLASS END ETCD HINT KEYS_HERE MISTAKE MORE NEXT POINT_AT QUESTIONS READ_ON RETURN REVEAL RUN
        SECOND_SCREEN SHOWN more_rows others passed place switch
    }
    porthole::ui::strings::compared { AFTER BEFORE COMPARE END HEADING HOW INSTEAD MORE PROOF SHOWN TURN UNKNOWN changes }
    porthole::ui::strings::correction { CLUSTER CORRECT CORRECTED GUESSED IGNORE IGNORED KIND LIKELY NAMESPACE PRINTED TAKE_BACK }
    porthole::ui::strings::details {
        BAD CLUSTER COLUMN DEFAULT FINDINGS FLAGS GOOD HERE INFERRED LINES NEXT NOTABLE NOT_SET PROOF WHAT_IF
    }
    porthole::ui::strings::dismissal { CANCEL DISMISS DISMISSED EXAMPLE GONE MEANS RESTORE WHY }
    porthole::ui::strings::drill {
        AGAIN ANSWER BROKEN CHOOSE COMPLETE DRILL ELSEWHERE END FILE FIX FOR_TRAINER FROM_FILE GIVE_UP HINTS HOW INSTEAD KEYS LINK MAKE
        MAKE_WHY NOT_FOUND OFFERS PAGE PRINTED PROMPT PROOF QUESTION READING RIGHT_BUT_WHERE RUN SOLUTION SOUND TERMINAL THERE TRY
        UNANSWERED UNREAD WAY WHERE YOURS found hint hints_used
    }
    porthole::ui::strings::export { EDITABLE EXPORT FAILED NOTE NOT_COPIED NO_REPORT PAPER PRINT REPORT SEEN WHOLE copied copy saved }
    porthole::ui::strings::fault { TAB state }
    porthole::ui::strings::gallery { ANY HOW LEVELS OPEN TITLE WHY }
    porthole::ui::strings::headline {
        ANOTHER CONFIRMED COPY_SUMMARY EXPLAINED EXPLAINS FOUND INTO_PAGE LONG NOTHING PICTURE RECOVERED REFUTED SEEN TRAIL WAITING WHY
        one_of title
    }
    porthole::ui::strings::incidents {
        ALTERNATIVES CAUSE CERTAIN CHANGES COLUMN CRITICAL EFFECT FIX GAPS GAPS_WHY HIT INFO LIKELY NEXT NOTES ON_KUBECTL PASTE_IT POSSIBLE
        POSTURE POSTURE_WHY RISK SHOW_STEPS WARNING WORKS incident_counts more_effects more_lines on_node show_label unread
    }
    porthole::ui::strings::keep {
        ALL_REMOVED BRING_BACK BUTTON DELETE DELETED DENIED EARLIER FAILED NAME NONE NOT_ALL OPEN OPENED REPLACED SAVE SAVED SAVED_SESSIONS
        WHERE WHERE_FILE WHERE_SITE WHERE_WHY WIPE WIPED too_large
    }
    porthole::ui::strings::keys { HEADING KEYS }
    porthole::ui::strings::lesson {
        AGAIN FOR_ALL FOR_ALL_WHY HEADING INTRO KEY NAME_AND_DATE NONE NOTES NOTES_FOR OTHER_SET OUTPUTS POINT POINTING READ_ON RIGHT
        RIGHT_CHOICE SHEET SOLUTIONS STATES WRONG YOUR_CHOICE minutes score set
    }
    porthole::ui::strings::notices {
        ADD_THIS AGAIN CANCEL CANCELLED CLUSTERS DEATH DEATH_WHY DRAWING INSTEAD LARGE NOTHING_DATED NOTHING_TO_DRAW NO_PICTURE
        NO_PICTURE_WHY PANIC PANIC_WHY READING REPORT SEEN TOO_LARGE TOO_LARGE_WHY UNREADABLE UNREADABLE_WHY UNTOLD UNUSABLE UNUSABLE_WHY
        clusters named_size reading
    }
    porthole::ui::strings::page {
        ADD ARCHITECTURE CLEAR CLOSE COLON COPIED COPY COPY_RESULT HOME INPUTS KEYS LANGUAGE LESSON MORE NODES PASTE REMOVE REMOVED RESULT
        SKIP TABLE THEME_DARK THEME_LIGHT THEME_SYSTEM TIMELINE TITLE TRAFFIC UNDO VIEWS WORKLOADS YOUR_TEXT
    }
    porthole::ui::strings::reference { ALL DOOR HERE INTRO REFERENCE RELATED SHOW unknown }
    porthole::ui::strings::search { FIND GROUP HOW found grouping }
    porthole::ui::strings::secrets { HEADING KNOWN MASKED WHERE found }
    porthole::ui::strings::share {
        ADDRESSES BRIEF BROKEN BROKEN_WHY CHAT COPY_LINK COPY_TEXT FILE FILES FILE_WHY FITS FROM_FILE HIDDEN HOSTS INCIDENTS LINK LINK_WHY
        MAIL NAMESPACES NO_LINK OPENED PACKING PAGE PAGE_WHY QR REGISTRIES REPLACED SECRETS SHARE SURVIVES TAKE_FILE TOO_LONG excerpt
        length shared_by
    }
    porthole::ui::strings::sources {
        ALL_NAMESPACES DRAWER EARLIER ISSUES LATER LINE LINES LOADING NO_COMMAND UNKNOWN files lines more_blocks more_files outputs size
    }
    porthole::ui::strings::start {
        CHECK_NETWORK CHECK_OFFLINE CHECK_SOURCE CHECK_SUM CHOOSE COMMANDS COMMANDS_WHY DESCRIBE_WHY DROP_HINT DROP_NOW DROP_STAYS EXAMPLES
        FIELD HOW INFO_WHY NODES_WHY PLACEHOLDER PODS_WHY PRIVATE PRIVATE_CHECK PRIVATE_WHY PROMISE READ
    }
    porthole::ui::strings::table { FILTER FILTER_HINT FINDING KIND NAME NOTHING NO_FINDING STATE rows_shown }
    porthole::ui::strings::verdict {
        HEALTHY HEALTHY_ELSE HEALTHY_WHY LIST NOTHING_JUDGED NOTHING_JUDGED_WHY NOT_SHOWN NOT_SHOWN_WHY UNEXPLAINED_WHY
    }
    porthole::ui::strings::whatif {
        ACT ASK ASSUMED BACK CHOOSE CHOOSE_MORE CLOCK END HEADING MOMENTS NEXT NONE PAUSE RUN TAB THIS TRY UNDO WEAK WORKS act after if_it
        part
    }
    porthole::ui::theme::Theme { Dark Light System }
    porthole::ui::worker::fault { Fault redacted_report }
    porthole::ui::worker::fault::FaultKind { Death Panic Unreadable }
    porthole::ui::worker::state { AnalysisOptions WorkerState }
    porthole::ui::worker::storable { storable }
    porthole::whatif { Course Loss Moment clock course }
    porthole::whatif::Fate { CutOff Gets Out Replaced Stopped Stuck Weaker }
    porthole::whatif::failure { Failure is_there node_names read zone_names }
    porthole::whatif::failure::What { ApiServer Balancer Controllers CutOff Dns Drain Etcd Network Pod Power Scheduler Zone }
    porthole::whatif::ranking { MOST Point single_points }
    porthole::wire { Reader Wire decode encode }
}

members! {
    porthole::compare::comparison::Chapter { fate headline points severity trend; }
    porthole::compare::comparison::Comparison { differences headline kin known_by story swapped trend unseen; }
    porthole::compare::comparison::Difference { after before fate fields name objects trend what; phrase }
    porthole::compare::comparison::Field { from name to; }
    porthole::compare::comparison::OnlyInOne { command count in_newer kind what; }
    porthole::compare::comparison::Point { after before fate objects what; }
    porthole::compare::comparison::Trend { ; label }
    porthole::compare::comparison::Turn { ; label }
    porthole::conversation::Conversation { ; add_report rounds }
    porthole::diagnose::catalogue_findings::MatchedStatement<'_> { meaning statement; new }
    porthole::diagnose::diagnosis::ByObject<'_> { ; findings_about severity_of }
    porthole::diagnose::diagnosis::Diagnosis {
        dismissed findings incidents looked_at not_judged posture rules_run troubled unexplained; by_object by_object_of findings_about
        first_note of_no_incident
    }
    porthole::diagnose::diagnosis::Gap { step what; }
    porthole::diagnose::dismissal::Dismissal { reason rule subject; covers }
    porthole::diagnose::dismissal::Dismissed { by finding; }
    porthole::diagnose::fields::ObjectCondition<'_> { message reason span status; }
    porthole::diagnose::finding::Draft { ; about also confidence fix likely possible proof run steps why }
    porthole::diagnose::finding::Evidence { note span; }
    porthole::diagnose::finding::Finding {
        also confidence evidence fix next rule severity subject title why; critical info objects warning with_severity
    }
    porthole::diagnose::finding::Proof { ; and iter led_by new }
    porthole::diagnose::finding::Step { command place purpose safe; }
    porthole::diagnose::follow_up::Answer { after before now outcome was; }
    porthole::diagnose::follow_up::Round { answers source; }
    porthole::diagnose::hanging::Together<'_> { apart node pods since workloads; }
    porthole::diagnose::incident::Effect { because cause finding; }
    porthole::diagnose::incident::Incident {
        alternatives at_risk confidence effects headline hit root settle severity still_works; findings
    }
    porthole::diagnose::pod_placement::Placing<'_> { by_name nodes unplaced waiting; }
    porthole::diagnose::replicas::Replicas<'_> { unready; new services_of workloads_of }
    porthole::diagnose::replicas::Serving<'_> { name pods; ready }
    porthole::diagnose::rule::Link { because effect; }
    porthole::diagnose::rule::Rule { check explains id needs posture story summary; DEFAULT findings }
    porthole::diagnose::rule::Story { alternatives at_risk hit settle still_works; }
    porthole::diagnose::rule::prelude::Cluster {
        access changes checks client_version cni distribution endpoints events log_texts logs messages name nodes now odd_names of_role
        on_node others pods programs runtime scope told topology version; age_of handle index label no_endpoints noteworthy_pods others_of
        pods_in pods_of pods_on since
    }
    porthole::diagnose::rule::prelude::Kind { ; BUILT_IN from_api name namespaced parse plural }
    porthole::diagnose::rule::prelude::ObjectRef { kind name namespace; cluster is_stand_in path workload }
    porthole::diagnose::rule::prelude::Other {
        fields id sightings; at_most condition field field_number field_text no_address outcome port_without_endpoints replicas requestor
        service_behind signer signing
    }
    porthole::diagnose::rule::prelude::Phrase { en zh; from_template get }
    porthole::diagnose::rule::prelude::Pod {
        age_secs annotations component conditions containers created deleted events fields id ip labels node owner ready restarts sightings
        started status; flag has_finished is_over is_ready is_well merely_runs new restarts_possible
    }
    porthole::diagnose::rule::prelude::text::Lang { ; ALL from_tag tag }
    porthole::diagnose::rule::prelude::text::Text { ; en get joined phrase zh }
    porthole::diagnose::unexplained::Unexplained { count evidence message next subject; subject_and_count title }
    porthole::diagnose::verdict::Verdict { ; from_diagnosis id }
    porthole::diagnose::workload::Group<'_> { first rest; also new pods proof proof_of_status }
    porthole::drill::Drill { cluster situation texts title; link new of_link }
    porthole::drill::answer::Answer { lines note outcome; failed missing refused text }
    porthole::drill::answer::Line { at text; }
    porthole::drill::answer::Lines { from text to; has }
    porthole::drill::exercise::Briefing { choices hints situation title; }
    porthole::drill::exercise::Exercise { ; ask briefing complete drill hints is_playable judge new report solution }
    porthole::drill::exercise::Judgement { ; text }
    porthole::drill::exercise::Reply { failed found note text; }
    porthole::drill::exercise::Solution { cause fix proof way why; }
    porthole::drill::kubectl::Kubectl { ; command_of commands complete line new report run select_cluster }
    porthole::drill::player::Player { ; ask complete open }
    porthole::drill::sheet::Made { payload sheet; new }
    porthole::drill::sheet::Opened { flaw sheet; flawed }
    porthole::drill::sheet::Sheet { briefing hints judgements places solution; is_elsewhere is_place new }
    porthole::examples::Example { about earlier files id title; }
    porthole::explain::article::Article { check id name picture what without; }
    porthole::explain::explanation::Explanation { article evidence findings flags next part state subtitle title what_if; }
    porthole::explain::explanation::FlagNote { default evidence field flag meaning remark value verdict; }
    porthole::explain::flags::command::Command<'_> { given; get has_any has_flag number }
    porthole::explain::flags::command::Given<'_> { name span value; }
    porthole::explain::flags::flag::Flag { absence default judge meaning name removed switch; explained }
    porthole::explain::flags::flag::Opinion { remark verdict; }
    porthole::explain::flags::table::Table { absences judges text; find flags }
    porthole::explain::glossary::TermKind { ; name }
    porthole::explain::overview::Fact { inferred label sign span value; }
    porthole::explain::reference::Group { ; LISTED name }
    porthole::explain::reference::Hit { group id name; }
    porthole::explain::reference::Topic { article group id name; }
    porthole::explain::reference::entry::Entry { article id name notes; }
    porthole::explain::reference::entry::Note { name shown_by sort text; heading }
    porthole::fault::Group { form items title; }
    porthole::fault::Item { about line name notes run state then why; }
    porthole::gallery::Story { finding id level outputs situation title topic; }
    porthole::gallery::Topic { ; ALL id name }
    porthole::ingest::command::Command { pipes span text words; parse }
    porthole::ingest::decode::Decoder { lost; new push }
    porthole::ingest::line_prefix::LinePrefix { ; detect strip }
    porthole::ingest::origin::Cursor<'_> { ; new }
    porthole::ingest::prompt::Prompted<'_> { typed; }
    porthole::ingest::sources::LineIndex { ; into_source push }
    porthole::ingest::sources::Source { bytes digest index input lines name problem secrets text; }
    porthole::ingest::unpack::Limits { depth entries held listed ratio spare total; }
    porthole::ingest::unpack::Packed<'_> { content path size; }
    porthole::ingest::unpack::Refusal { ; phrase }
    porthole::ingest::unpack::Refused { path why; }
    porthole::ingest::viewer_prefix::ViewerPrefix { quoted rows stops; detect has_rows row strip }
    porthole::ingest::window::Lookahead<'_> { ; as_it_stands cleaned from is_data is_empty len span text }
    porthole::ingest::window::Window<'_> { ; advance at_line_start finish lines look masked new number raw read_more secrets skip }
    porthole::layout::architecture::columns::Drawn { api_server etcd group; }
    porthole::layout::architecture::columns::Row { bottom columns gauge_y; }
    porthole::layout::architecture::placement::Placed { apart every_node services untold workloads; }
    porthole::layout::architecture::plan::Column { control_plane every_node name node workloads; }
    porthole::layout::architecture::plan::Entry { endpoint kubectl only; }
    porthole::layout::architecture::plan::Plan {
        control_plane entry etcd_address notes pools quorum services stacked tiles unplaced workers;
    }
    porthole::layout::architecture::plan::Pool { card ill nodes ready; }
    porthole::layout::canvas::Canvas { ; absorb add bottom connect finish part right section set_cells stretch }
    porthole::layout::card::Card { captions health id objects presence; new }
    porthole::layout::geometry::Point { x y; }
    porthole::layout::geometry::Rect { h w x y; bottom center contains overlaps right }
    porthole::layout::geometry::Size { h w; }
    porthole::layout::health::Ranked<'_> { ; among findings_about new }
    porthole::layout::nodes::capacity::Meter { caption permille resource; health }
    porthole::layout::nodes::gather::Group { card folded nodes ready tiles; }
    porthole::layout::nodes::gather::Plan { elsewhere groups; nodes }
    porthole::layout::nodes::level::Level {
        gap head line meter name pad pitch sign width; for_nodes heading is_rich of_pitch shows_ready_count squares_per_row
    }
    porthole::layout::nodes::names::Names { width; fit new }
    porthole::layout::nodes::place::Grid { height level slots tile width; best_fit elsewhere }
    porthole::layout::nodes::place::Row { cells h meters y; }
    porthole::layout::nodes::place::Slot { columns rect rows; }
    porthole::layout::nodes::tile::Tile { card cells lines meters; }
    porthole::layout::request::Grouping { ; ALL as_str }
    porthole::layout::request::LayoutRequest { grouping narrow picture toggled; }
    porthole::layout::scene::Cells { at columns of pitch; FILL height index_at rect }
    porthole::layout::scene::Edge { from health label points purpose to; }
    porthole::layout::scene::Part { captions cells focusable health id objects parent presence rect shape; }
    porthole::layout::scene::Scene { edges parts size; shapes }
    porthole::layout::spaces::Area { canvas size; }
    porthole::layout::spaces::Space { cost count health name pods; id }
    porthole::layout::squares::Filled<'_> { card cells; draw height ill without_squares }
    porthole::layout::traffic::behind::Index<'_> { ; behind new }
    porthole::layout::traffic::gather::Link { health port purpose service; }
    porthole::layout::traffic::gather::Paths<'_> { rows ways; }
    porthole::layout::traffic::gather::Row<'_> { behind pods service; }
    porthole::layout::traffic::gather::Way { card to; }
    porthole::layout::traffic::routes::Backend { missing path port service; }
    porthole::layout::workloads::gather::Between<'_> { listed pods; }
    porthole::layout::workloads::gather::Draft<'_> { budgets direct listed place scalers sets; }
    porthole::layout::workloads::owner::Place { between kind name presence; }
    porthole::layout::workloads::tree::Tree<'_> { branches guards owner; cost health single_card }
    porthole::lesson::Chapter { ; ALL name }
    porthole::lesson::Choice { parts text why; }
    porthole::lesson::Covered { brief evidence text; new }
    porthole::lesson::Notes { ask minutes mistake point_at; }
    porthole::lesson::Question { ask because chapter choices correct evidence id level read_on; choice_of is_clickable is_right kind }
    porthole::lesson::Rows { head more rows; }
    porthole::lesson::Step { chapter covered drawn id lit lost notes read_on rows run screen title; }
    porthole::link_codec::Payload { notes texts; drill_link file link of_drill_link of_file of_link open pack }
    porthole::link_codec::flaw::Flaw { ; phrase }
    porthole::link_codec::named::Named { name text; }
    porthole::meanings::Circumstances<'_> { level program reason; }
    porthole::meanings::KnownSentence { meaning sign; }
    porthole::meanings::Meaning { entry slots; slot }
    porthole::meanings::entry::Command { en on_node run zh; }
    porthole::meanings::entry::Entry {
        by en fatal general harm id info known next not reason rule sample says sign zh; can_do_without phrase text_in
    }
    porthole::meanings::entry::EntryText { fix title why; }
    porthole::model::autoscaler::AtMost<'_> { above most span; }
    porthole::model::build::Builder { ; clusters new }
    porthole::model::change::Change { field from object to; phrase }
    porthole::model::cluster::Check { name passed span; }
    porthole::model::cluster::Endpoint { host port url what; }
    porthole::model::cluster::Inference { certainty evidence sign value; }
    porthole::model::cluster::KubectlMessage { class namespace resource span text; }
    porthole::model::component::Recognised { certainty placement product role sign; }
    porthole::model::component::Role { ; is_control_plane is_core parse }
    porthole::model::details::Fields { ; contains_key get insert read_or_defer }
    porthole::model::details::Kept { ; new }
    porthole::model::event::Event { age_secs count first_age_secs kind last message object reason source span; }
    porthole::model::log_fact::LogFact {
        count first last last_span level message name namespace program signature span; is_error meaning node
    }
    porthole::model::log_fact::LogText { name program span times; contains_line follows }
    porthole::model::moment::Moment { count from grade message span still to what; }
    porthole::model::node::Node {
        age_secs annotations conditions created fields id internal_ip kernel labels os_image pods roles roles_seen runtime sightings status
        taints version; answers is_control_plane is_ready new
    }
    porthole::model::pod::Condition { message reason since status; }
    porthole::model::pod::Container {
        command exit_code fields image init last_finished last_message last_reason message mounts name probes ready reason restarts runtime
        sidecar signal started state up;
    }
    porthole::model::pod::Mount { path volume; }
    porthole::model::pod::Ratio { ready total; }
    porthole::model::pod::Restarts { count last_ago_secs; }
    porthole::model::product::Product { cni id images name namespaces placement prefixes role; }
    porthole::model::scope::Listing { by command_seen complete kind objects reach span; }
    porthole::model::scope::Scope { dumps listings; covering covers_all }
    porthole::model::statement::Statement<'_> {
        age_secs carrier count level namespace object program reason span state text; is_loud meaning
    }
    porthole::model::topology::ControlPlaneNode { api_server controller_manager etcd node scheduler; presence }
    porthole::model::topology::Presence { ; pod }
    porthole::model::topology::Quorum { alive members needed; failure_tolerance has_majority new }
    porthole::model::topology::Topology { control_plane converged etcd etcd_evidence quorum; }
    porthole::model::workload::Replicas { created ready span updated wanted; }
    porthole::order::Entries<(u8, u8)> { ; clear extend insert into_values is_empty iter keys len new nth part push values values_mut }
    porthole::order::Map<u8, u8> { ; clear extend insert into_values is_empty iter iter_mut keys len new nth part push values values_mut }
    porthole::order::Set<u8> { ; insert is_empty iter len }
    porthole::parse::common::Common { ; note one }
    porthole::parse::correction::CorrectedFields { at cluster ignored namespace resource; }
    porthole::parse::correction::Correction { line source told; }
    porthole::parse::describe::reading::DescribeReading { ; new }
    porthole::parse::format::Context { asked command_seen path told; namespace resource }
    porthole::parse::format::Part { format issues namespace resource rows sure taken_for; new }
    porthole::parse::formats::can_i::Shape { begins counts format goes_on words; }
    porthole::parse::formats::foreign::crictl::Containers { ; exits }
    porthole::parse::formats::foreign::helm::Related { ; list new }
    porthole::parse::formats::foreign::machine::Machine { ; end line }
    porthole::parse::formats::foreign::sign::Sign { program; certain continues through_blanks }
    porthole::parse::inner_table::InnerRow<'_> { span; cell }
    porthole::parse::inner_table::InnerTable<'_> { ; from_children rows }
    porthole::parse::issue::Issue { message span; }
    porthole::parse::kube_context::KubeContext { ; add_selection read_prompt }
    porthole::parse::kubectl_command::KubectlCommand {
        access all_namespaces by container context dump filtered foreign names namespace no_headers program resources values verb;
        may_show_kubectl parse resource
    }
    porthole::parse::log::event::Logged<'_> { message reason; }
    porthole::parse::log::line::Line<'_> { after_time body host level pod program rest time weight; }
    porthole::parse::log::of_path::OfPath<'_> { name namespace program sure; }
    porthole::parse::log::owner::Owner { name namespace program; new note owner_of }
    porthole::parse::log::reading::LogReading { ; new }
    porthole::parse::log::shapes::json::Pairs<'_> { ; new }
    porthole::parse::log::wrapped::Edge { ; joined }
    porthole::parse::objects::emit::Objects { count incomplete issues list; awaits close goes_on_elsewhere take }
    porthole::parse::objects::json_lines::JsonLines { ; new }
    porthole::parse::objects::json_text::JsonText { ; new }
    porthole::parse::objects::lines::Lines { text; clear drop_front is_empty last push }
    porthole::parse::objects::yaml_lines::YamlLines { ; new }
    porthole::parse::outline::Field { children key raw span value; child known table values }
    porthole::parse::reader::Read { command lines part whole; }
    porthole::parse::record::Address<'_> { span url what; }
    porthole::parse::record::Check<'_> { name passed span; }
    porthole::parse::record::Described { fields name namespace resource span; }
    porthole::parse::record::EventLine<'_> { age from kind message reason span; }
    porthole::parse::record::Listed<'_> { has_namespaces namespace resource rows span whole; }
    porthole::parse::record::LogLine<'_> { at level message of signature span; }
    porthole::parse::record::LogOf<'_> { name namespace program; }
    porthole::parse::record::LogRead<'_> { of span times; }
    porthole::parse::record::Message<'_> { class namespace span text; }
    porthole::parse::record::Object<'_> { kind metadata name namespace places value; name_span span }
    porthole::parse::record::Row<'_> { cells columns name namespace resource span text; cell has iter }
    porthole::parse::record::Version<'_> { server span version; }
    porthole::parse::table::cell::CellKind { ; accepts may_prove of_column of_headless_column proves }
    porthole::parse::table::cut::Cutter { apart columns sorts; at beginning exactly loosely new }
    porthole::parse::table::header::Column { name start; }
    porthole::parse::table::header::Header { apart columns; }
    porthole::parse::table::kinds::Printed { resource; always is_screen wide }
    porthole::parse::table::reading::TableReading { ; with_header without_header }
    porthole::parse::table::resource::Resource { doubt name sure usage; }
    porthole::parse::table::wrap::Wrap { lines pieces width; continues detect none sees }
    porthole::parse::unrecognised::Unrecognised { ; close line new }
    porthole::redact::Redacted { hits text; }
    porthole::redact::aliases::AliasKind { ; label }
    porthole::redact::aliases::Aliases { ; new replaced text workloads }
    porthole::redact::aliases::HideOptions { addresses hosts namespaces registries; }
    porthole::redact::aliases::Names { addresses hosts namespaces nodes registries; of }
    porthole::redact::aliases::Replacement { count is kind was; }
    porthole::redact::arguments::Arguments { ; changed }
    porthole::redact::hit::Found { from kind line to; }
    porthole::redact::hit::Secret { ; ALL count_phrase grave }
    porthole::redact::hit::Tally { count kind lines; }
    porthole::redact::masker::Masker { ; line }
    porthole::redact::scan::Scan { ; finish push }
    porthole::report::BlockReport { command format issues lines namespace resource rows sure taken_for whole; }
    porthole::report::IssueReport { line message; is_read }
    porthole::report::Report { cluster diagnosis others shown sources; clusters select_cluster understood }
    porthole::report::SourceReport { blocks bytes input lines name problem; }
    porthole::report_summary::ReportSummary<'_> {
        called clusters compared diagnosis empty facts handles rounds shown sources weak; new understood
    }
    porthole::session::Session {
        ; add add_origin analyze another clear correct dismiss follow held judge line_text lines number_from read tallies texts walk
        with_gb18030
    }
    porthole::share::counts::NodeCounts { control_plane ready total worker; new }
    porthole::share::document::Command { command node purpose; }
    porthole::share::document::Quotation { note place text; }
    porthole::share::excerpt::Excerpt { moved texts; }
    porthole::share::excerpt::cut::LeftOut<'_> { others pods whole_system; }
    porthole::share::line::Line { number source text; }
    porthole::share::notes::Notes { cluster corrections dismissals version; moved read to_text }
    porthole::share::outline::Outline<'_> { inside parts; has_children nested new }
    porthole::share::qr::Qr { path side; }
    porthole::share::text::Piece { text tone; }
    porthole::sharing::Handover { detail payload replaced; }
    porthole::sharing::ShareInput { detail parcel replaced; handover }
    porthole::span::Seen<u8> { span value; new }
    porthole::span::Span { end last line source start; to }
    porthole::table::Column { title width; }
    porthole::table::Row { cells finding health part; }
    porthole::table::Rows { columns from kind kinds rows total; }
    porthole::table::RowsRequest { descending filter from kind sort to; is_like }
    porthole::table::TableData { ; close page }
    porthole::time::Stamp { ; date parse utc }
    porthole::tree::Place { end line start; }
    porthole::tree::Tree { ; clear drop_unfinished root }
    porthole::tree::Value<'_> { ; as_map_text at bool children get int key place sort str }
    porthole::tree::bytes::Digest { ; finish push }
    porthole::tree::json::Filter { skip; }
    porthole::tree::json::documents::Documents { ; at head in_list line needed new next shift unfinished }
    porthole::tree::json::documents::Head { goes_on kind; }
    porthole::tree::needles::Needles { ; find new }
    porthole::tree::yaml::Outcome { unread unread_lines; }
    porthole::ui::diagram::beyond::Beyond { count nearest side; }
    porthole::ui::diagram::camera::Camera {
        corner scale window; around fit look of_look panned resized sees showing start to_scene view_box zoomed
    }
    porthole::ui::diagram::chain::Step { about after; }
    porthole::ui::diagram::changes::Mark { low sign trend words; label }
    porthole::ui::diagram::changes::Marks { ; is_off mark_of new of_fates }
    porthole::ui::diagram::emphasis::Emphasis { failed found highlighted marks searched steps; dims highlights_edge lifted lifts }
    porthole::ui::diagram::fates::Fates { ; is_empty is_off mark_of new }
    porthole::ui::diagram::locate::Located { cell part; id rect }
    porthole::ui::diagram::pointer::Pointers { ; dragged moved press release several }
    porthole::ui::diagram::raster::Bitmap { h pixels w; reset }
    porthole::ui::diagram::raster::Dimmed<'_> { cell part; }
    porthole::ui::diagram::raster::Palette { area broken card ground look ok unknown; color_of }
    porthole::ui::diagram::steer::Direction { ; of_key }
    porthole::ui::input::Input { bytes id name origin; contains_source folder }
    porthole::ui::lines::Lines { ; add get }
    porthole::ui::route::Look { permille x y; }
    porthole::ui::route::Route {
        failures find grouping lang look payload reference selection set table toggled view; fragment only_refers parse
    }
    porthole::ui::state::AppState {
        analysis asked before beside class copied dismissing drawer drill drill_question dropping exported find grouping hide homework
        incident inputs keeping lang lines look overlay payload printing ran reference refused rounds run run_no secrets secrets_known
        selected shared_by table theme toggled told tracing unfolded view whatif wish; all_ids can_undo course emphasis fates fault_wanted
        found from_memo headline hides_states highlighted ids layout_request next_id next_steps objects_of_selected part_of query question
        route rows_request scene shown_incident wanted
    }
    porthole::ui::state::Place { asked lines source; }
    porthole::ui::state::analysis::Analysis {
        brief marks run scene; chain effects explainable_part find_same finding knows lines_of new objects_of_incident part_of
        part_of_finding parts_of_incident quiet_scene root_part
    }
    porthole::ui::state::class::Class { at both notes pointer states uncovered whole; after draws is_on tells }
    porthole::ui::state::class::ClassMsg { ; of_key }
    porthole::ui::state::drill::Drilling {
        answering cleared entries flaw given_up hints line offers payload place sheet tries; found_by is_explained is_over is_placed
        judgement waiting
    }
    porthole::ui::state::drill::Entry { command reply; }
    porthole::ui::state::drill::Question { settled typed; }
    porthole::ui::state::headline::Headline { severity title verdict why; }
    porthole::ui::state::homework::Homework { answers paper pointing set states; standing }
    porthole::ui::state::homework::Standing { over solved tries; }
    porthole::ui::state::msg::Opened { input notes payload; }
    porthole::ui::state::on_demand::Answers { course drill explanation fault found picture questions rows shared steps; }
    porthole::ui::state::on_demand::Queries { course drill fault find lesson part picture rows shared steps; }
    porthole::ui::state::storage::Keeping { outcome saved unkept warned; }
    porthole::ui::state::storage::Saved { bytes key made name; }
    porthole::ui::state::table::TableState { active descending filter kind sight sort; apply chosen request }
    porthole::ui::state::view::View { ; ALL as_str from_word of_key picture }
    porthole::ui::state::whatif::WhatIf { at failures runs; }
    porthole::ui::theme::Theme { ; ALL next resolved }
    porthole::ui::worker::fault::Fault { kind place; }
    porthole::ui::worker::state::AnalysisOptions { cluster corrections dismissals narrow older turned; }
    porthole::ui::worker::state::WorkerState {
        ; add analyze aside clear course disguise explain fault find lesson lines make_drill new report rows scene secrets share steps
        storable summary
    }
    porthole::whatif::Course { ask assumptions failures loss moments outcome title works; }
    porthole::whatif::Loss { down grave pods stuck; is_outage }
    porthole::whatif::Moment { act from rule run source to touched what; when }
    porthole::whatif::failure::Failure { of what; new of_part parse phrase words }
    porthole::whatif::failure::What { ; needs_name word }
    porthole::whatif::ranking::Point { enough failure loss outcome; }
    porthole::wire::Reader<'_> { ; byte fail }
}

traits! {
    porthole::ingest::decode::Gb18030 { ; push }
    porthole::ingest::origin::Origin { ; read_at size }
    porthole::order::Entry { Key Value; into_value of pair value_mut }
    porthole::parse::format::Format { ; matches open }
    porthole::parse::format::Reading { ; close is_inside_object read_lines }
    porthole::parse::format::Sink { ; begin record }
    porthole::parse::format::TextReading { ; read }
    porthole::parse::record::Places { ; begin span }
    porthole::wire::Wire { ; read write }
}

// Release f09e732, as far as d0b3e55 did not have the same paths. `docs/upgrading.md` lists those that are gone.

items! {
    porthole { crosses }
    porthole::border { Cross Reader read written }
    porthole::brief { Brief }
    porthole::compare::comparison { Unseen }
    porthole::compare::comparison::Fate { Appeared Changed Replaced Vanished }
    porthole::compare::comparison::Kin { Different Same Untold }
    porthole::diagnose::fields { Stated text }
    porthole::diagnose::fit { affinity allocatable request selected selector takes_pods untolerated used }
    porthole::diagnose::look { command_line in_namespace kubectl line member_of names on_lost_node on_node pods_of reason status }
    porthole::diagnose::placing { Placing placing }
    porthole::diagnose::quantity { milli shown }
    porthole::diagnose::services { age all called field itself no_endpoints picks }
    porthole::diagnose::workload { stem }
    porthole::explain::flags::config { of }
    porthole::explain::glossary { meaning }
    porthole::explain::glossary::Sort { Condition Exit Kind Reason Signal Status }
    porthole::explain::lesson::question { Question }
    porthole::explain::words { place }
    porthole::ingest::frame { Frame expanded }
    porthole::ingest::margin { Margin }
    porthole::ingest::window { Look }
    porthole::ingest::written { written }
    porthole::layout::architecture::cards { capped of_many of_one }
    porthole::layout::architecture::talks { tell }
    porthole::layout::health { of_node of_object of_pod }
    porthole::layout::measure { cut fitted }
    porthole::layout::natural { natural }
    porthole::layout::nodes::place { abreast }
    porthole::layout::nodes::tile { count of }
    porthole::layout::objects { find image image_of named owner rank }
    porthole::layout::spaces { opened room sort }
    porthole::layout::talk::Talk { Agree Command Request Route Spread Store }
    porthole::layout::workloads::gather { guard }
    porthole::layout::workloads::owner { place set }
    porthole::layout::workloads::tree { along }
    porthole::model::change { of_node of_other of_pod }
    porthole::model::cluster { Said }
    porthole::model::moment { all end of }
    porthole::model::moment::What { Changed Condition Created Deleted Ended Event Log Renewed Restarted Started }
    porthole::model::products { all }
    porthole::parcel { MARK Parcel }
    porthole::parcel::flaw::Flaw { Altered Cut Foreign Newer Short }
    porthole::parcel::letters { read written }
    porthole::parcel::named { Named }
    porthole::parcel::wrapped { file_of_link is_parcel }
    porthole::parse::asked { Asked plural }
    porthole::parse::describe::keys { key told_by }
    porthole::parse::format::Sure { Certain Guessed Likely }
    porthole::parse::formats { begins }
    porthole::parse::formats::foreign::helm { kind }
    porthole::parse::formats::foreign::sign { begins stands }
    porthole::parse::home { Home screen }
    porthole::parse::left_over { LeftOver not_recognised }
    porthole::parse::log::begin { begins }
    porthole::parse::log::begin::How { Asked Block Named Path Shape Status }
    porthole::parse::log::clock { fits }
    porthole::parse::log::level { fails field letter word }
    porthole::parse::log::program { of_line of_pod }
    porthole::parse::log::said { said when }
    porthole::parse::log::section { ends start }
    porthole::parse::log::shapes { inner }
    porthole::parse::log::shapes::klog { split }
    porthole::parse::log::shapes::leveled { ahead }
    porthole::parse::log::words { taken_for }
    porthole::parse::message { words }
    porthole::parse::objects::yaml_lines { key }
    porthole::parse::reader { nothing }
    porthole::parse::table::cell::Sort { Age EventType Kernel Name Number Object Ready Restarts Text Version Word Words }
    porthole::parse::table::counted { counted named }
    porthole::parse::table::headless { begins open }
    porthole::parse::table::wrap { joined }
    porthole::parse::told { Correction Told }
    porthole::redact::aliases { Hide }
    porthole::redact::aliases::What { Address Host Namespace Registry Secret }
    porthole::redact { text }
    porthole::rows { Book Column Row Rows RowsRequest }
    porthole::share::compared { compose order }
    porthole::share::outline { Words look }
    porthole::share::visible { shown visible }
    porthole::share::words { CAUSE looked_at }
    porthole::sharing { Shared }
    porthole::talk { Talk }
    porthole::text { contains ends }
    porthole::ui::diagram::camera { within }
    porthole::ui::diagram::captions { words }
    porthole::ui::diagram::raster { hit }
    porthole::ui::diagram::steer { next }
    porthole::ui::diagram::talks { line line_at lines_of talks }
    porthole::ui::state::keeping { Keeping Saved }
    porthole::ui::state::keeping::KeepMsg { BringBack Done Listed Open Unkept UnkeptRead }
    porthole::ui::state::memo { read write }
    porthole::ui::state::told { Told Wanted }
    porthole::ui::strings::answers { CONFIRMED EXPLAINED OVER REFUTED more }
    porthole::ui::strings::details { CHECK WITHOUT }
    porthole::ui::strings::incidents { NONE NONE_ELSE NONE_WHY counts show }
    porthole::ui::strings::share { by }
    porthole::ui::strings::table { shown }
    porthole::ui::worker::desk { Desk Wish }
}

members! {
    porthole::border::Reader<'_> { ; byte fail }
    porthole::brief::Brief<'_> { called clusters compared diagnosis empty facts handles shown sources; of understood }
    porthole::compare::comparison::Trend { ; word }
    porthole::compare::comparison::Turn { ; word }
    porthole::compare::comparison::Unseen { command count in_newer kind what; }
    porthole::diagnose::diagnosis::ByObject<'_> { ; about }
    porthole::diagnose::diagnosis::Diagnosis { ; about }
    porthole::diagnose::fields::Stated<'_> { message reason span status; }
    porthole::diagnose::placing::Placing<'_> { by_name nodes unplaced waiting; }
    porthole::diagnose::workload::Group<'_> { ; of }
    porthole::explain::flags::command::Command<'_> { ; has }
    porthole::explain::glossary::Sort { ; name }
    porthole::explain::lesson::question::Question { ask because choices correct evidence id; is_right }
    porthole::ingest::frame::Frame { quoted stops; of strip }
    porthole::ingest::margin::Margin { ; strip }
    porthole::ingest::window::Look<'_> { ; as_it_stands cleaned from is_empty len span text }
    porthole::ingest::window::Window<'_> { ; more pass }
    porthole::layout::canvas::Canvas { ; fill }
    porthole::layout::health::Ranked<'_> { ; about of }
    porthole::layout::nodes::level::Level { ; abreast counts of }
    porthole::layout::nodes::names::Names { ; of }
    porthole::layout::nodes::place::Grid { ; of }
    porthole::layout::request::Grouping { ; word }
    porthole::layout::scene::Cells { ; hit }
    porthole::layout::squares::Filled<'_> { ; bare }
    porthole::layout::traffic::behind::Index<'_> { ; of }
    porthole::layout::workloads::tree::Tree<'_> { ; of }
    porthole::model::cluster::Cluster { ; pods_told }
    porthole::model::cluster::Said { class resource span text; }
    porthole::model::topology::Quorum { ; holds of spare }
    porthole::parcel::Parcel { notes texts; file link of_file of_link open pack }
    porthole::parcel::flaw::Flaw { ; phrase }
    porthole::parcel::named::Named { name text; }
    porthole::parse::asked::Asked {
        all_namespaces container context dump filtered foreign names namespace no_headers program resources verb; may_show_kubectl of
        resource
    }
    porthole::parse::formats::foreign::sign::Sign { ; goes_on }
    porthole::parse::home::Home { ; fill shown }
    porthole::parse::inner_table::InnerTable<'_> { ; of }
    porthole::parse::left_over::LeftOver { ; close line new }
    porthole::parse::log::owner::Owner { ; of }
    porthole::parse::log::shapes::json::Pairs<'_> { ; of }
    porthole::parse::record::Object<'_> { ; named }
    porthole::parse::table::cell::Sort { ; fits may_prove of proves }
    porthole::parse::table::wrap::Wrap { ; goes_on of }
    porthole::parse::told::Correction { line source told; }
    porthole::parse::told::Told { at cluster ignored namespace resource; }
    porthole::redact::aliases::Hide { addresses hosts namespaces registries; }
    porthole::redact::aliases::What { ; label }
    porthole::redact::hit::Secret { ; words }
    porthole::report::Report { ; show }
    porthole::rows::Book { ; close page }
    porthole::rows::Column { title width; }
    porthole::rows::Row { cells finding health part; }
    porthole::rows::Rows { columns from kind kinds rows total; }
    porthole::rows::RowsRequest { descending filter from kind sort to; is_like }
    porthole::share::counts::NodeCounts { ; of }
    porthole::share::excerpt::Detail { ; Brief }
    porthole::share::notes::Notes { ; written }
    porthole::share::outline::Outline<'_> { ; holds of }
    porthole::sharing::Shared { detail parcel replaced; handover }
    porthole::talk::Talk { ; goes_on }
    porthole::text::Phrase { ; fill }
    porthole::ui::diagram::changes::Mark { ; drawn }
    porthole::ui::diagram::changes::Marks { ; of on }
    porthole::ui::diagram::emphasis::Emphasis { ; belongs }
    porthole::ui::diagram::raster::Palette { ; of }
    porthole::ui::input::Input { ; holds }
    porthole::ui::state::AppState { ; taken_up }
    porthole::ui::state::analysis::Analysis { ; again telling }
    porthole::ui::state::keeping::Keeping { outcome saved unkept warned; }
    porthole::ui::state::keeping::Saved { bytes key made name; }
    porthole::ui::state::table::TableState { ; take }
    porthole::ui::state::told::Told { explanation found picture questions rows shared; }
    porthole::ui::state::told::Wanted { find lesson part picture rows shared; }
    porthole::ui::state::view::View { ; word }
    porthole::ui::worker::desk::Desk {
        ; add analyze aside clear disguise explain find lesson lines new report rows scene secrets share storable
    }
    porthole::ui::worker::desk::Wish { cluster corrections dismissals narrow older turned; }
}

traits! {
    porthole::border::Cross { ; read write }
}
