//! The deliveries of one webhook endpoint: every attempt with the receiver's response.

use askama::Template;
use futures::future::try_join_all;
use tongguan_api::gateway::v1::{
    Attempt, Delivery, Endpoint, ListAttemptsRequest, ListDeliveriesRequest, ResendDeliveryRequest,
    delivery,
};

use super::integrator::{EndpointExt as _, fetch_webhook_endpoints};
use super::{Page, PageContext, validate_id};
use crate::address;
use crate::api::{ApiError, not_found};
use crate::page::{Layout, redirect_to, render_page};
use crate::texts::text;

#[derive(Template)]
#[template(path = "deliveries.html")]
struct DeliveriesPage {
    layout: Layout,
    endpoint: Endpoint,
    deliveries: Vec<(Delivery, Vec<Attempt>)>,
    next: String,
}

/// Helpers with which the templates display a [`Delivery`].
trait DeliveryExt {
    fn css_class(&self) -> &'static str;
}

impl DeliveryExt for Delivery {
    fn css_class(&self) -> &'static str {
        match self.state() {
            delivery::State::Delivered => "yes",
            delivery::State::Dead => "no",
            _ => "away",
        }
    }
}

/// Shows one page of a webhook endpoint's deliveries, each with all its attempts.
pub(super) async fn show_deliveries(
    address::Endpoint(endpoint_id): address::Endpoint,
    context: PageContext,
) -> Page {
    let endpoint_id = validate_id(&endpoint_id)?;
    let endpoint = fetch_webhook_endpoints(&context)
        .await?
        .into_iter()
        .find(|endpoint| endpoint.id == endpoint_id)
        .ok_or_else(not_found)?;

    let query = ListDeliveriesRequest {
        endpoint: endpoint_id.to_owned(),
        page_size: 20,
        page_token: context.request.field("after").to_owned(),
        ..Default::default()
    };
    let response = context.gateway.call(&query).await?;

    let gateway = &context.gateway;
    let deliveries = response.deliveries.into_iter().map(|delivery| async move {
        let query = ListAttemptsRequest {
            delivery: delivery.id.clone(),
        };
        let attempts = gateway.call(&query).await?.attempts;
        Ok::<_, ApiError>((delivery, attempts))
    });

    Ok(render_page(&DeliveriesPage {
        layout: context.layout("integrator"),
        endpoint,
        deliveries: try_join_all(deliveries).await?,
        next: response.next_page_token,
    }))
}

/// Sends a message again.
pub(super) async fn resend_delivery(
    address::ResendDelivery(endpoint, delivery): address::ResendDelivery,
    context: PageContext,
) -> Page {
    let request = ResendDeliveryRequest {
        delivery: validate_id(&delivery)?.to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&request).await?;
    let endpoint = validate_id(&endpoint)?;
    Ok(redirect_to(address::Endpoint(endpoint)))
}
