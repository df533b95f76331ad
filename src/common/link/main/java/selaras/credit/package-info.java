/** What the node's and the client's side of a subscription have in common. */
package selaras.credit;
