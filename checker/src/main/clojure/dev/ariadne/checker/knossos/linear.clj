(ns dev.ariadne.checker.knossos.linear
  "Just-in-time linearization (Lowe 2016, §4). The search makes one pass over the history with the set of all
  configurations that explain it so far. A configuration is a state and the set of open operations that are
  linearized. A call only makes an operation available. At a return, each configuration that has not linearized the
  operation is extended by open operations in every order until it has, or is dropped. The first return that leaves no
  configuration is the first that no order explains.

  Three optimizations go beyond the paper, and none affects the verdict:

    - A read-only operation is linearized as soon as it is legal, because that excludes no continuation.
    - A crashed operation is not linearized where it changes nothing, because it is optional and may be useful later.
    - Among equal crashed operations the oldest goes first, because all stay open and are interchangeable.

  To check a history from a REPL:

    (require '[dev.ariadne.checker.knossos.model :as model]
             '[dev.ariadne.checker.knossos.linear :as linear])
    (linear/analysis (model/cas-register 0)
                     [{:process 0, :type :invoke, :f :read,  :value nil}
                      {:process 1, :type :invoke, :f :write, :value 3}
                      {:process 1, :type :info,   :f :write, :value 3}
                      {:process 0, :type :ok,     :f :read,  :value 3}])"
  (:require [dev.ariadne.checker.knossos.analysis :as analysis]
            [dev.ariadne.checker.knossos.budget :as budget]
            [dev.ariadne.checker.knossos.configs :as configs]
            [dev.ariadne.checker.knossos.moves :as moves]
            [dev.ariadne.checker.knossos.trail :as trail])
  (:import (dev.ariadne.checker.knossos.configs Configs)
           (dev.ariadne.checker.knossos.moves Moves)
           (dev.ariadne.checker.knossos.problem Problem)
           (dev.ariadne.checker.knossos.trail Trail)
           (dev.ariadne.checker.knossos.transitions Transitions)))

(set! *unchecked-math* :warn-on-boxed)

(definterface JustInTime
  (^void call [^long op])
  (^boolean return [^long op])
  (^void close [^long op])
  (^void settle [])
  (^void sort [^long slot])
  (^void expand [^long number ^long slot])
  (^long last [])
  (ends [])
  (path []))

;; Invariants between events: now holds all configurations that the optimizations keep, and the first open entries of
;; pending are the open operations in order of call. During a return, next holds the configurations that explain it, and
;; work holds those that do not yet.
(deftype Search [^long completed ^ints slots ^Moves moves ^Transitions table ^Trail trail
                 ^longs from ^longs to ^ints pending ^Configs work
                 ^:unsynchronized-mutable ^Configs now
                 ^:unsynchronized-mutable ^Configs next
                 ^:unsynchronized-mutable ^long open]
  JustInTime
  (call [_ op]
    (aset pending open (int op))
    (set! open (inc open)))

  ;; Linearizes the legal open reads in the configuration to.
  (settle [_]
    (.observe moves to (aget to 0) pending 0 open))

  ;; Adds the configuration to to next, freeing the slot, if that slot is linearized. Otherwise adds it to work.
  (sort [_ slot]
    (if (configs/holds? to slot)
      (do (configs/unmark! to slot)
          (.add next to))
      (.add work to))
    nil)

  ;; Extends a configuration of work by each possible operation.
  (expand [this number slot]
    (.load work number from)
    (loop [i 0]
      (when (< i open)
        (let [op    (aget pending i)
              after (.after moves from (aget from 0) op)]
          (when-not (or (neg? after)
                        (and (<= completed op) (= after (aget from 0))))
            (.take moves from op to after)
            (.settle this)
            (.sort this slot))
          (recur (inc i))))))

  ;; Returns whether an order explains the return of op. If none does, or the budget runs out, nothing changes.
  (return [this op]
    (let [slot (aget slots op)]
      (.clear next)
      (.clear work)
      (loop [i 0]
        (when (< i (.size now))
          (.load now i to)
          (when-not (configs/holds? to slot)
            (.settle this))
          (.sort this slot)
          (recur (inc i))))
      (loop [i 0]
        (when (and (< i (.size work)) (not (.stopped table)))
          (.expand this i slot)
          (recur (inc i))))
      (if (or (.stopped table) (zero? (.size next)))
        false
        (let [explained next]
          (set! next now)
          (set! now explained)
          (.close this op)
          true))))

  (close [_ op]
    (loop [i 0]
      (if (= op (aget pending i))
        (System/arraycopy pending (inc i) pending i (- open (inc i)))
        (recur (inc i))))
    (set! open (dec open)))

  (last [_]
    (.load now 0 from)
    (.last trail (aget from 1)))

  (ends [_]
    (let [^Configs configs now
          called           (vec (take open pending))
          config           (aclone from)]
      (mapv (fn [i]
              (.load configs (long i) config)
              {:model   (.state table (aget config 0))
               :last    (.last trail (aget config 1))
               :pending (filterv #(not (configs/holds? config (aget slots (long %)))) called)})
            (range (.size configs)))))

  (path [_]
    (.load now 0 from)
    (.path trail (aget from 1))))

(defn search
  "Decides a problem. The function fresh creates its transitions for a budget. Returns a map with :analyzer, :answer
  (true, false or :unknown), :steps, and these keys, in which operations are numbers:

    :at - the operation whose return no order explains or, if unknown, the one that the search reached
    :last - the last operation of an order that explains all earlier returns, or -1
    :cause - why the answer is unknown
    :order - a valid order of the operations, if whole? is true
    :ends - a delay of the configurations before :at or at the end, each with :model, :pending and :last"
  [^Problem problem fresh budget whole?]
  (let [words        (.-words problem)
        lost         (.-lost problem)
        ^ints events (.-events problem)
        start        (doto ^Configs (configs/configs words lost) (.add (configs/configuration words)))
        ^Transitions table (fresh budget)
        trail        (trail/trails whole?)
        search       (Search. (.-completed problem) (.-slots problem) (moves/moves problem table trail) table trail
                              (configs/configuration words) (configs/configuration words)
                              (int-array (.-size problem)) (configs/configs words lost)
                              start (configs/configs words lost) 0)
        result       (fn [answer more]
                       (merge {:analyzer :linear, :answer answer, :steps (.steps table), :last (.last search)
                                :ends (delay (.ends search))}
                               more))]
    (loop [i 0]
      (if (= i (alength events))
        (result true {:order (when whole? (.path search))})
        (let [code (aget events i)]
          (cond
            (<= 0 code)                    (do (.call search code) (recur (inc i)))
            (.return search (- -1 code))   (recur (inc i))
            (.stopped table)               (result :unknown {:at (- -1 code), :cause (budget/cause budget)})
            :else                          (result false {:at (- -1 code)})))))))

(defn analysis
  "Checks whether a history is linearizable. See dev.ariadne.checker.knossos.analysis for the options and the result."
  ([model history]      (analysis model history {}))
  ([model history opts] (analysis/analysis search search model history opts)))
