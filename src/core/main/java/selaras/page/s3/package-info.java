/** Pages in a bucket of S3, by the library aws-lightweight-client-java. */
package selaras.page.s3;
