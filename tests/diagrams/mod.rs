//! The layout of each diagram, and the view of an incident.

mod application;
mod cache;
mod causes;
mod diagram;
mod drawn;
mod incident_view;
mod lesson_selection;
mod map;
mod map_rules;
mod moments;
mod overview;
mod room;
mod scene_architecture;
mod scene_timeline;
