//! Functions with which the operator's commands prepare and release a restored database.

pub use crate::cases::store::restored_copy::{
    check_all_cars_again, hold_after_loss, is_issuing_suspended, is_log_in_doubt,
    lift_hold_after_loss, needs_preparation_after_loss, record_preparation_after_loss,
    resume_issuing, set_log_in_doubt, suspend_issuing,
};
pub use crate::certificates::restored::continue_with_new_log_key;
pub use crate::trade::store::restored_numbers::{NextNumbers, ask_for_next_numbers};
