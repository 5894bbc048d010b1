(ns dev.ariadne.checker.elle.list-append
  "Checks transactions that read and append to lists, with the function, options and result keys of Elle's list-append:

    (require '[dev.ariadne.checker.elle.list-append :as list-append])
    (list-append/check {:consistency-models [:serializable]}
                       [{:process 0, :type :invoke, :f :txn, :value [[:append :x 1] [:r :y nil]]}
                        {:process 1, :type :invoke, :f :txn, :value [[:append :y 1] [:r :x nil]]}
                        {:process 0, :type :ok,     :f :txn, :value [[:append :x 1] [:r :y []]]}
                        {:process 1, :type :ok,     :f :txn, :value [[:append :y 1] [:r :x []]]}])
    => {:valid? false, :anomaly-types [:G2-item], :anomalies {:G2-item [{:cycle …, :steps …}]}, :not #{:repeatable-read} …}"
  (:require [dev.ariadne.checker.elle.check :as check])
  (:import (dev.ariadne.checker.transaction.history ObjectKind)))

(defn check
  "Checks that a history satisfies the :consistency-models (default: strict-serializable) and has none of the
  additional :anomalies. If :directory is given, writes an HTML and a text report there."
  ([history]      (check {} history))
  ([opts history] (check/check ObjectKind/LIST_APPEND opts history)))
