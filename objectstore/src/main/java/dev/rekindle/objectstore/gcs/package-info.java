/**
 * Google Cloud Storage over its JSON API, without gRPC.
 *
 * <p>Google's client ({@code google-cloud-storage}) lists, gets, deletes and signs. It cannot cancel a resumable
 * session, abort a download without draining it, or describe a bucket without gRPC. So {@link
 * dev.rekindle.objectstore.gcs.ResumableSession} and {@link dev.rekindle.objectstore.gcs.GcsRange} send raw requests
 * with its transport and credentials. {@link dev.rekindle.objectstore.gcs.Retries} handles all retries and {@link
 * dev.rekindle.objectstore.gcs.GcsErrors} all messages.
 */
@NullMarked
package dev.rekindle.objectstore.gcs;

import org.jspecify.annotations.NullMarked;
