(ns dev.ariadne.checker.elle.rw-register
  "Checks transactions that read and write registers, with the function, options and result keys of Elle's rw-register.
  See dev.ariadne.checker.elle.list-append. The checker searches for a version order. It also rejects a history that
  is invalid under the assumptions :wfr-keys?, :sequential-keys?, :linearizable-keys? or :transaction-order."
  (:require [dev.ariadne.checker.elle.check :as check])
  (:import (dev.ariadne.checker.transaction.history ObjectKind)))

(defn check
  "Checks that a history satisfies the :consistency-models (default: strict-serializable)."
  ([history]      (check {} history))
  ([opts history] (check/check ObjectKind/RW_REGISTER opts history)))
